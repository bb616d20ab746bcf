import type { Context, KernelWorld } from './types.ts';

/**
 * Caches a per-host query until the topology may have changed. The result must depend only on hosts, networks, units
 * and memberships. It is shared, so do not modify it.
 */
export function cacheByTopology<V extends KernelWorld, T>(
  compute: (ctx: Context<V>, host: string) => T,
): (ctx: Context<V>, host: string) => T {
  /** The topology token for which the cache is valid. */
  let cachedToken: object | undefined;
  const cache = new Map<string, { readonly answer: T }>();
  return (ctx, host) => {
    const { topologyToken: token } = ctx;
    if (token === undefined) return compute(ctx, host);
    if (token !== cachedToken) {
      cache.clear();
      cachedToken = token;
    }
    const cached = cache.get(host);
    if (cached !== undefined) return cached.answer;
    const answer = compute(ctx, host);
    // Do not cache a result if the topology changed while it was being computed.
    if (ctx.topologyToken === token && cachedToken === token) cache.set(host, { answer });
    return answer;
  };
}
