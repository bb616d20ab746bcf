/** Access to a host's HA state and to the cached environments of its daemons. */
import type { Context } from '../../kernel/types.ts';
import type { CrmEnvironment, LrmEnvironment } from '../environment.ts';
import { crmEnvironment, type DaemonContext, lrmEnvironment } from './environments.ts';
import type { HaHost, HaWorld } from './types.ts';

/** The HA state of a host, created on first use. */
export function hostState(world: HaWorld, host: string): HaHost {
  const known = world.ha.hosts[host] ?? { watchdogs: {} };
  world.ha.hosts[host] = known;
  return known;
}

interface CacheEntry<E> {
  readonly ctx: object;
  readonly ha: HaHost;
  readonly environment: E;
}

/** Environments are stateless views of the World, so one can be reused for a daemon's whole lifetime. */
const crms = new WeakMap<object, CacheEntry<CrmEnvironment>>();
const lrms = new WeakMap<object, CacheEntry<LrmEnvironment>>();

function cachedEnvironment<W extends HaWorld, E>(
  all: WeakMap<object, CacheEntry<E>>,
  daemonContext: DaemonContext<W>,
  make: (daemonContext: DaemonContext<W>) => E,
): E {
  const { ctx, ha, daemon } = daemonContext;
  const before = all.get(daemon);
  if (before?.ctx === ctx && before.ha === ha) return before.environment;
  const environment = make(daemonContext);
  all.set(daemon, { ctx, ha, environment });
  return environment;
}

/** The environment of a host's cluster resource manager. */
export function crmEnvironmentOf<W extends HaWorld>(
  ctx: Context<W>,
  host: string,
  daemon: DaemonContext<W>['daemon'],
): CrmEnvironment {
  return cachedEnvironment(
    crms,
    { ctx, host, ha: hostState(ctx.world, host), kind: 'crm', daemon },
    crmEnvironment,
  );
}

/** The environment of a host's local resource manager. */
export function lrmEnvironmentOf<W extends HaWorld>(
  ctx: Context<W>,
  host: string,
  daemon: DaemonContext<W>['daemon'],
): LrmEnvironment {
  return cachedEnvironment(
    lrms,
    { ctx, host, ha: hostState(ctx.world, host), kind: 'lrm', daemon },
    lrmEnvironment,
  );
}
