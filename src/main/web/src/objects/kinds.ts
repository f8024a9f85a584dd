import { OWNER_LABEL } from '../people/limits';
import { ago } from '../shared/format';

export type Kind = 'images' | 'networks' | 'volumes';

export interface Row {
  /** Differs if another object takes the name. */
  id: string;
  name: string;
  /** What the list shows, if that is not the name. */
  title?: string | undefined;
  /** A deploy keeps this image for a rollback. */
  isKept?: boolean;
  cells: string[];
  /** A user, or a group after `@`. */
  owner?: string | undefined;
  nodes: string[];
  /** The names and ids by which containers refer to it. The names of one image have the same first key. */
  keys: string[];
  /** The path that deletes it. */
  path: string;
  size?: number | undefined;
  /** The bytes on all nodes that no other object shares. */
  ownSize?: number | undefined;
  /** Docker itself needs it. */
  isFixed?: boolean;
  /** Users see it, but it is not theirs. */
  isCommon?: boolean;
  /** Somebody named it, and its content may exist nowhere else. */
  isPrecious?: boolean;
}

/** A row of GET /containers/json. */
export interface Listed {
  Id: string;
  Names: string[];
  Nodes: string[];
  State: string;
  Image: string;
  ImageID: string;
  Labels?: Record<string, string> | null;
  Mounts?: { Type: string; Name?: string }[] | null;
  NetworkSettings?: { Networks?: Record<string, unknown> | null } | null;
}

interface Description {
  title: string;
  noun: string;
  /** The path of Docker's API that lists them for all nodes. */
  path: string;
  columns: string[];
  /** The docker command that deletes one. */
  command: string;
  /** Says what a deletion loses for good. */
  loss: string;
  read: (answer: unknown) => Row[];
  /** The keys of the objects that a container uses. */
  usedBy: (container: Listed) => string[];
}

interface Image {
  Id: string;
  RepoTags: string[] | null;
  Created: number;
  Size: number;
  SharedSize: number;
  Nodes: string[];
}

interface Network {
  Id: string;
  Name: string;
  Driver: string;
  IPAM: { Config: { Subnet: string }[] | null };
  Labels: Record<string, string> | null;
  Nodes?: string[];
}

export interface Volume {
  Name: string;
  Driver: string;
  CreatedAt?: string;
  Labels: Record<string, string> | null;
  Nodes: string[];
  UsageData?: { Size: number };
}

/** Older daemons name an image without a name so. */
const NO_TAG = '<none>:<none>';

const KEPT = /:deployed-[\da-f]{12}$/;

const OWN_NETWORKS = ['bridge', 'host', 'none', 'ingress', 'docker_gwbridge'];

const encoded = (name: string) => name.split('/').map(encodeURIComponent).join('/');

/** A list shows `node/name` if several nodes have the name. */
export const withoutNode = (name: string) => name.slice(name.lastIndexOf('/') + 1);

const mounted = ({ Mounts }: Listed, type: string) => (Mounts ?? []).flatMap(({ Type, Name }) => (Type === type && Name ? [Name] : []));

/** The name of an image that a user has built says who owns it. */
function ownerOfImage(tag: string): string | undefined {
  const [, kind, name] = /^(user|group)\.localhost\/([^/]+)\//.exec(tag) ?? [];
  return kind === 'group' ? `@${name}` : name;
}

export const KINDS: Record<Kind, Description> = {
  images: {
    title: 'Images',
    noun: 'image',
    path: '/images/json?shared-size=1',
    columns: ['Created'],
    command: 'docker rmi',
    loss: 'An image that no registry has must be built again.',
    usedBy: (container) => [container.ImageID, ...[container.Image, ...mounted(container, 'image')].flatMap((name) => [name, `${name}:latest`])],
    read: (answer) =>
      (answer as Image[]).flatMap((image) => {
        const tags = (image.RepoTags ?? []).filter((tag) => tag !== NO_TAG);
        // the tags of deploys get a row only where the image has no other
        const own = tags.filter((tag) => !KEPT.test(tag));
        return (own.length > 0 ? own : tags.length > 0 ? tags : [image.Id.slice(7, 19)]).map((name) => ({
          id: `${image.Id} ${name}`,
          name,
          title: KEPT.test(name) ? name.replace(KEPT, '') : undefined,
          isKept: own.length < tags.length,
          cells: [ago(image.Created * 1000, Date.now())],
          owner: ownerOfImage(name),
          nodes: image.Nodes,
          keys: [image.Id, ...tags],
          path: `/images/${encoded(tags.length > 0 ? name : image.Id)}`,
          size: image.Size,
          ownSize: own.length > 0 && own.length < tags.length ? 0 : (image.Size - Math.max(0, image.SharedSize)) * image.Nodes.length,
          isPrecious: tags.length > 0,
          isCommon: true,
        }));
      }),
  },
  networks: {
    title: 'Networks',
    noun: 'network',
    path: '/networks',
    columns: ['Driver', 'Subnets'],
    command: 'docker network rm',
    loss: '',
    usedBy: (container) => Object.keys(container.NetworkSettings?.Networks ?? {}),
    read: (answer) =>
      (answer as Network[]).map((network) => ({
        id: network.Id,
        name: network.Name,
        cells: [network.Labels?.['dockermod.placement'] === 'spread' ? `${network.Driver} (overlay)` : network.Driver, (network.IPAM.Config ?? []).map(({ Subnet }) => Subnet).join(', ')],
        owner: network.Labels?.[OWNER_LABEL],
        nodes: network.Nodes ?? [],
        keys: [network.Id, network.Id.slice(0, 12), network.Name],
        path: `/networks/${network.Id}`,
        isFixed: OWN_NETWORKS.includes(network.Name),
        isCommon: !network.Labels?.[OWNER_LABEL],
      })),
  },
  volumes: {
    title: 'Volumes',
    noun: 'volume',
    path: '/volumes',
    columns: ['Driver', 'Project', 'Created'],
    command: 'docker volume rm',
    loss: 'You cannot get the data of a volume back.',
    usedBy: (container) => mounted(container, 'volume'),
    read: (answer) =>
      ((answer as { Volumes: Volume[] | null }).Volumes ?? []).map((volume) => {
        const name = withoutNode(volume.Name);
        return {
          id: `${name} ${volume.Nodes.join()} ${volume.CreatedAt}`,
          name: volume.Name,
          cells: [volume.Driver, volume.Labels?.['com.docker.compose.project'] ?? '', volume.CreatedAt ? ago(Date.parse(volume.CreatedAt), Date.now()) : ''],
          owner: volume.Labels?.[OWNER_LABEL],
          nodes: volume.Nodes,
          keys: [`${volume.Nodes[0]}/${name}`, name],
          path: `/volumes/${encoded(volume.Name)}`,
          isPrecious: !/^[\da-f]{64}$/.test(name),
        };
      }),
  },
};
