/** Reads what became of the web interface's requests. */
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

/** What its command has printed, without prompts. */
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

/** Why it failed, in the command's words; undefined while it runs and when it succeeded. */
export function requestError(world: Readonly<ShellWorld>, request: RequestState): string | undefined {
  if (!request.exitCode) return undefined;
  const errors = requestOutput(world, request, { onlyErrors: true }).trim();
  return errors || requestOutput(world, request).trim().split('\n').at(-1) || `exit code ${request.exitCode}`;
}

/** Its command with the prompt, and without the password of a new container. */
export function requestText({ host, line }: Request): string {
  const password = /(?<=^pct create .* --password )(?:'[^']*'|\\'|[^\s'])+/s;
  return `${host}# ${line.replace(password, '********')}`;
}
