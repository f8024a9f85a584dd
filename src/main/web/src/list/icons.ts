import CircleArrowUp from '@lucide/svelte/icons/circle-arrow-up';
import OctagonX from '@lucide/svelte/icons/octagon-x';
import Pause from '@lucide/svelte/icons/pause';
import Play from '@lucide/svelte/icons/play';
import RotateCw from '@lucide/svelte/icons/rotate-cw';
import Square from '@lucide/svelte/icons/square';
import Trash from '@lucide/svelte/icons/trash';

export const ICONS = { start: Play, stop: Square, restart: RotateCw, update: CircleArrowUp, pause: Pause, unpause: Play, kill: OctagonX, delete: Trash };
