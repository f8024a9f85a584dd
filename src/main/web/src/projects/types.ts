/** The JSON of the routes below /cluster/projects. */

export interface Step {
  service: string;
  action: 'create' | 'recreate' | 'scale' | 'start' | 'restart' | 'run' | 'remove' | 'keep' | 'wait';
  image: string;
  containers: number;
  order?: 'start-first' | 'stop-first';
  /** Why its clients can lose requests. */
  reason?: string;
  changes?: string[];
}

export interface Checked {
  dockerInstance: string;
  folder: string;
  services: Step[];
  warnings: string[];
  /** An older node has none. */
  objections?: string[];
}

/** A project whose files the cluster keeps. */
export interface Stored {
  name: string;
  dockerInstance: string;
  changed: string;
  by: string;
}

export interface Deployed {
  number: number;
  time: string;
  by: string;
  images: Record<string, string>;
  rollbackTo?: number;
  files?: Record<string, string>;
}
