/**
 * Reads the state and output of requests: actions in the simulated web interface, each of which runs as a shell
 * command.
 */
import type { Request, RequestState, ShellWorld } from './types.ts';

/** The session in which a request runs. It exists only until the request ends. */
export function requestSession({ number }: Pick<RequestState, 'number'>): string {
  return `web:${number}`;
}

export function isRequestSession(session: string): boolean {
  return session.startsWith('web:');
}

export function latestRequest(world: Readonly<ShellWorld>): RequestState | undefined {
  return world.shell.requests?.at(-1);
}

export function nextRequestNumber(world: Readonly<ShellWorld>): number {
  return (latestRequest(world)?.number ?? 0) + 1;
}

export function findRequest(world: Readonly<ShellWorld>, number: number): RequestState | undefined {
  return world.shell.requests?.find((request) => request.number === number);
}

/** The output of the request's command, without prompts. */
export function requestOutput(
  world: Readonly<ShellWorld>,
  request: RequestState,
  { from = request.outputFrom, onlyErrors = false } = {},
): string {
  const id = requestSession(request);
  return world.output
    .slice(from)
    .filter(
      ({ session, stream }) =>
        session === id && (stream === 'stderr' || (stream === 'stdout' && !onlyErrors)),
    )
    .map(({ text }) => text)
    .join('');
}

/** The command's error message; undefined while it runs or if it succeeded. */
export function requestError(world: Readonly<ShellWorld>, request: RequestState): string | undefined {
  if (!request.exitCode) return undefined;
  const errors = requestOutput(world, request, { onlyErrors: true }).trim();
  return errors || requestOutput(world, request).trim().split('\n').at(-1) || `exit code ${request.exitCode}`;
}

/** The request's command line with a prompt, and with a new container's password masked. */
export function requestText({ host, line }: Request): string {
  const password = /(?<=^pct create .* --password )(?:'[^']*'|\\'|[^\s'])+/s;
  return `${host}# ${line.replace(password, '********')}`;
}
