// The page loads both at once, so that the progress follows the start without a gap.
export { default as MoveDialog } from './MoveDialog.svelte';
export { default as ProgressDialog } from './ProgressDialog.svelte';
