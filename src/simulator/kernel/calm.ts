import type { Context, KernelWorld } from './types.ts';

/**
 * Caches a per-host query until the topology may have changed. The result must depend only on hosts, networks, units
 * and memberships. It is shared, so do not modify it.
 */
export function whileCalm<V extends KernelWorld, T>(
  ask: (ctx: Context<V>, host: string) => T,
): (ctx: Context<V>, host: string) => T {
  /** The topology token for which the cache is valid. */
  let since: object | undefined;
  const answers = new Map<string, { readonly answer: T }>();
  return (ctx, host) => {
    const { calm } = ctx;
    if (calm === undefined) return ask(ctx, host);
    if (calm !== since) {
      answers.clear();
      since = calm;
    }
    const before = answers.get(host);
    if (before !== undefined) return before.answer;
    const answer = ask(ctx, host);
    // Do not cache a result if the topology changed while it was being computed.
    if (ctx.calm === calm && since === calm) answers.set(host, { answer });
    return answer;
  };
}
