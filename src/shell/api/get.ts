/** Dispatches GET requests to a host's API endpoints. */
import type { World } from '#simulator/cluster.ts';
import { fail } from '../pve-cli/errors.ts';
import { type ApiParameters, type Endpoint, endpoints } from './endpoints.ts';
import { childrenOf, type FoundPath } from './find-path.ts';

/** The property under which a directory lists its children; `name` by default. */
const KEYS: Readonly<Record<string, string>> = {
  '/': 'subdir',
  '/access': 'subdir',
  '/cluster/ha': 'id',
  '/nodes/{node}/lxc/{vmid}': 'subdir',
  '/nodes/{node}/qemu/{vmid}': 'subdir',
  '/nodes/{node}/services/{service}': 'subdir',
  '/nodes/{node}/storage/{storage}': 'subdir',
};

/** An endpoint that only lists the path's children. */
function directory(pattern: string): Endpoint | undefined {
  const listed = childrenOf(pattern).filter(({ isUnlisted }) => !isUnlisted);
  const names = listed.map((child) => child.pattern.slice(child.pattern.lastIndexOf('/') + 1));
  if (names.length === 0 || names.some((name) => name.startsWith('{'))) return undefined;
  const key = KEYS[pattern] ?? 'name';
  return {
    returns: { kind: 'list', properties: {}, child: key },
    get: () => names.map((name) => ({ [key]: name })),
  };
}

/** The endpoint for a known path; undefined if it is not simulated. */
export function endpointOf({ pattern }: FoundPath): Endpoint | undefined {
  return endpoints[pattern] ?? directory(pattern);
}

/** The node that must serve a path; undefined if any host can. */
export function nodeOf({ pattern, names }: FoundPath, host: string): string | undefined {
  if (pattern === '/nodes/{node}' || names.node === undefined) return undefined;
  return names.node === 'localhost' ? host : names.node;
}

/**
 * Runs a GET request on a host.
 * @throws PveError if the request fails or is not simulated.
 */
export function runApiGet(world: World, host: string, path: FoundPath, options: ApiParameters) {
  const endpoint = endpointOf(path);
  if (endpoint === undefined) return fail(`pvesh get ${path.pattern}: not simulated yet`);
  return endpoint.get(world, host, { ...options, ...path.names });
}
