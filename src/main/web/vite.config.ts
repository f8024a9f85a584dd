import { svelte } from '@sveltejs/vite-plugin-svelte';
import { defineConfig } from 'vitest/config';

// DOCKERMOD_NODE (http://10.77.0.11:8080) lets `npx vite` serve the page from its sources, with the data of a running node.
export default defineConfig({
  base: '/ui/',
  plugins: [svelte()],
  build: {
    outDir: process.env.PAGE_OUTPUT ?? 'dist',
    emptyOutDir: true,
    target: 'es2022',
    // the policy of the page allows no data: URLs for scripts
    assetsInlineLimit: 0,
    modulePreload: { polyfill: false },
    // each tiny script costs a request, and compresses badly
    rollupOptions: {
      output: { experimentalMinChunkSize: 10_000, manualChunks: (id) => (id.includes('/@lucide/') ? 'icons' : undefined) },
    },
  },
  worker: { format: 'es' },
  server: {
    proxy: {
      '^/(?!ui/|ui$|@)': { target: process.env.DOCKERMOD_NODE, ws: true },
      '^/ui/(session|ticket|enter)': { target: process.env.DOCKERMOD_NODE },
    },
  },
  // a slow machine needs its time to import a part of the page
  test: { include: ['test/**/*.test.ts'], testTimeout: 60_000 },
});
