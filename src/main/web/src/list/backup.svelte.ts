import { notices } from '../shared/notices.svelte';

interface Subject {
  kind: 'project' | 'container';
  name: string;
  from?: string;
  owner?: string;
}

/** The dialog of a backup. It lives outside the list, because a row can leave the screen while the backup runs. */
class Backup {
  opened = $state.raw<{ Dialog: (typeof import('../backups/BackupDialog.svelte'))['default']; subject: Subject }>();

  async ask(subject: Subject): Promise<void> {
    try {
      this.opened = { Dialog: (await import('../backups/BackupDialog.svelte')).default, subject };
    } catch {
      notices.fail('The node did not send this part of the web UI: try again in a moment');
    }
  }
}

export const backup = new Backup();
