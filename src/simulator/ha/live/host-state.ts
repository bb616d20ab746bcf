/** Access to a host's HA state and to the cached environments of its daemons. */
import type { Context } from '../../kernel/types.ts';
import { crmEnvironment, type DaemonContext, lrmEnvironment } from './environments.ts';
import type { DaemonKind, HaHost, HaWorld } from './types.ts';

/** The HA state of a host, created on first use. */
export function hostState(world: HaWorld, host: string): HaHost {
  const known = world.ha.hosts[host] ?? { watchdogs: {} };
  world.ha.hosts[host] = known;
  return known;
}

type Daemon = DaemonContext<HaWorld>['daemon'];

/**
 * Environments are stateless views of the World, so each host's latest one is reused. A WeakMap by daemon would keep
 * every abandoned World alive until a full garbage collection.
 */
function cachedEnvironment<E>(kind: DaemonKind, make: (daemonContext: DaemonContext<HaWorld>) => E) {
  const latest = new Map<string, { ctx: object; ha: HaHost; daemon: Daemon; environment: E }>();
  return (ctx: Context<HaWorld>, host: string, daemon: Daemon): E => {
    const ha = hostState(ctx.world, host);
    const before = latest.get(host);
    if (before?.ctx === ctx && before.daemon === daemon && before.ha === ha) return before.environment;
    const environment = make({ ctx, host, ha, kind, daemon });
    latest.set(host, { ctx, ha, daemon, environment });
    return environment;
  };
}

/** The environment of a host's cluster resource manager. */
export const crmEnvironmentOf = cachedEnvironment('crm', crmEnvironment);

/** The environment of a host's local resource manager. */
export const lrmEnvironmentOf = cachedEnvironment('lrm', lrmEnvironment);
