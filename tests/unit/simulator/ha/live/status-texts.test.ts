import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { formatLrmStatus, parseLrmStatus, parseManagerStatus } from '#simulator/ha/live/status-texts.ts';
import type { LrmStatus, ManagerStatus, ServiceStatus } from '#simulator/ha/types.ts';

const name = fc.constantFrom('PMX1', 'PMX2', 'PMX3');
const state = fc.constantFrom<ServiceStatus['state']>('started', 'migrate', 'error', 'request_stop');
/** A service status with its properties in any order, as commands and transitions leave them. */
const service: fc.Arbitrary<ServiceStatus> = fc
  .record(
    {
      cmd: fc.oneof(
        fc.record({ kind: fc.constantFrom('migrate' as const, 'relocate' as const), target: name }),
        fc.record({ kind: fc.constant('stop' as const), timeout: fc.nat() }),
      ),
      maintenance_node: name,
      target: fc.option(name, { nil: undefined }),
      timeout: fc.nat(),
      failed_nodes: fc.array(name),
      running: fc.constant(1 as const),
      uid: fc.string(),
      node: name,
      state,
    },
    { requiredKeys: ['uid', 'node', 'state'] },
  )
  .map(({ state, node, uid, ...rest }) => ({ ...rest, uid, node, state }));
const managerStatus: fc.Arbitrary<ManagerStatus> = fc.record(
  {
    timestamp: fc.nat(),
    disarm: fc.record({ state: fc.constant('disarmed' as const), mode: fc.constant('freeze' as const) }),
    node_request: fc.dictionary(
      name,
      fc.record({ maintenance: fc.constant(1 as const) }, { requiredKeys: [] }),
    ),
    service_status: fc.dictionary(fc.constantFrom('vm:100', 'vm:101', 'ct:7'), service),
    node_status: fc.dictionary(name, fc.constantFrom('online' as const, 'fence' as const)),
    master_node: name,
  },
  { requiredKeys: ['node_status', 'service_status'] },
);
/** An arbitrary service id, since resources.cfg can contain anything. */
const sid = fc.string().map((id) => `vm:${id}`);
const lrmStatus: fc.Arbitrary<LrmStatus> = fc.record({
  timestamp: fc.nat(),
  results: fc.dictionary(sid, fc.record({ exit_code: fc.nat(9), state, uid: fc.uuid() })),
  mode: fc.constantFrom('active' as const, 'restart' as const),
  state: fc.constantFrom('active' as const, 'maintenance' as const),
});

test('the manager status round-trips through JSON, including its key order', async () => {
  await fc.assert(
    fc.property(managerStatus, (status) => {
      const read = parseManagerStatus(JSON.stringify(status)).status;
      expect(read).toEqual(status);
      expect(JSON.stringify(read)).toBe(JSON.stringify(status));
    }),
  );
});

test('the LRM status round-trips through JSON', async () => {
  await fc.assert(
    fc.property(lrmStatus, (status) => {
      expect(parseLrmStatus(formatLrmStatus(status)).status).toEqual(status);
    }),
  );
});
