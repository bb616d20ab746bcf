/** Resolves an API path and method given to pvesh. */

import { type FoundPath, findPath, isInUnknownSubtree } from '../../api/find-path.ts';
import { endpointOf } from '../../api/get.ts';
import { fail } from '../../pve-cli/errors.ts';
import type { Process } from '../../types.ts';
import { actionOf } from './actions.ts';
import { METHOD_LETTERS, type Method } from './methods.ts';

type HostContext = Pick<Process, 'ctx' | 'host'>;

/**
 * Looks up the API endpoint for a method and the path that the user typed. Returns `pending` for a real Proxmox VE
 * endpoint that is not simulated, and `unknown` for one that does not exist.
 */
export function resolvePath(
  where: HostContext,
  typed: string,
  method: Method,
): FoundPath | 'pending' | 'unknown' {
  const path = findPath(typed);
  if (path === undefined) return isInUnknownSubtree(typed) ? 'pending' : 'unknown';
  if (!path.capabilities.includes(METHOD_LETTERS[method])) return 'unknown';
  const answer = method === 'get' ? endpointOf(path) : actionOf(where, method, path);
  return answer === undefined ? 'pending' : path;
}

/**
 * Like `resolvePath`, but fails unless the endpoint is simulated.
 * @throws PveError with `unknownMessage` if the endpoint does not exist, otherwise with "not simulated yet"
 */
export function requirePath(
  where: HostContext,
  typed: string,
  method: Method,
  unknownMessage: string,
): FoundPath {
  const path = resolvePath(where, typed, method);
  if (path === 'unknown') return fail(unknownMessage);
  return path === 'pending' ? fail(`pvesh ${method} ${typed}: not simulated yet`) : path;
}
