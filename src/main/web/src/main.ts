import { mount } from 'svelte';
import { node, Refusal } from './api/node.svelte';
import './app.css';
import App from './App.svelte';

const RELOADED = 'dockermod.reloaded';

const PAUSE = 10_000;

const PATIENCE = 5_000;

/** After an upgrade, the node has other scripts than this page. A new page keeps the state, which is in the address. */
function reload(): void {
  if (Date.now() - Number(sessionStorage.getItem(RELOADED)) > PAUSE) {
    sessionStorage.setItem(RELOADED, String(Date.now()));
    location.reload();
  }
}

// a reload at a dead node would end at the browser's error, from which no script leads to another node
addEventListener('vite:preloadError', () => {
  node.ask('/cluster/me', { patience: PATIENCE }).then(reload, (failure) => (failure instanceof Refusal ? reload() : node.onBack(reload)));
});

mount(App, { target: document.body });
