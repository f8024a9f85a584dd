<!-- The sign before a state. Each has a shape of its own, so that nobody depends on its colour. -->
<script lang="ts">
  import Circle from '@lucide/svelte/icons/circle';
  import CircleDashed from '@lucide/svelte/icons/circle-dashed';
  import CirclePause from '@lucide/svelte/icons/circle-pause';
  import CircleQuestionMark from '@lucide/svelte/icons/circle-question-mark';
  import CircleX from '@lucide/svelte/icons/circle-x';
  import TriangleAlert from '@lucide/svelte/icons/triangle-alert';
  import type { Shape, Tone } from './state';

  let { shape, tone }: { shape: Shape; tone: Tone } = $props();

  const Icon = $derived({ on: Circle, off: Circle, changing: CircleDashed, paused: CirclePause, sick: TriangleAlert, failed: CircleX, unknown: CircleQuestionMark }[shape]);
  const isDot = $derived(Icon === Circle);
</script>

<Icon class={tone === 'off' || tone === 'unknown' ? 'soft' : tone} fill={shape === 'on' ? 'currentColor' : 'none'} viewBox={isDot ? '-8 -8 40 40' : '0 0 24 24'} strokeWidth={isDot ? 3.5 : 2} />
