import { describe, expect, it } from 'vitest';
import { findPath } from '#shell/api/find-path.ts';
import { endpointOf, runApiGet } from '#shell/api/get.ts';
import { apiPaths } from '#shell/api/path-table.ts';
import { type ApiValue, isObject } from '#shell/api/schema.ts';
import { openShell } from '../../../support/shell.ts';
import { haCluster, SETTLED_MS } from '../ha-manager/ha-cluster.ts';
import { referenceCluster } from '../reference-cluster.ts';

const VERSION = `┌─────────┬──────────┐
│ key     │ value    │
╞═════════╪══════════╡
│ release │ 7.3      │
├─────────┼──────────┤
│ repoid  │ c3928077 │
├─────────┼──────────┤
│ version │ 7.3-3    │
└─────────┴──────────┘
`;
const NODES = `┌──────┬────────┬───────┬───────┬────────┬───────────┬──────────┬─────────────────┬────────────┐
│ node │ status │   cpu │ level │ maxcpu │    maxmem │      mem │ ssl_fingerprint │     uptime │
╞══════╪════════╪═══════╪═══════╪════════╪═══════════╪══════════╪═════════════════╪════════════╡
│ pve1 │ online │ 1.27% │       │      4 │ 15.62 GiB │ 3.11 GiB │ A1:B2:…:F0      │  1h 12m 5s │
├──────┼────────┼───────┼───────┼────────┼───────────┼──────────┼─────────────────┼────────────┤
│ pve2 │ online │ 0.94% │       │      4 │ 15.62 GiB │ 2.87 GiB │ 0C:44:…:9E      │ 1h 11m 47s │
└──────┴────────┴───────┴───────┴────────┴───────────┴──────────┴─────────────────┴────────────┘
`;

const VERSION_JSON = '{"release":"7.3","repoid":"c3928077","version":"7.3-3"}\n';

/** Masks the parts of a table that vary between clusters: fingerprints, numbers and the resulting column widths. */
function normalise(table: string): string {
  return table
    .replace(/(?:[0-9A-F]{2}:)+(?:…:)?[0-9A-F]{2}/g, 'FINGERPRINT')
    .replace(/(?:\d+[wdhms] )*\d+[wdhms] /g, 'TIME ')
    .replace(/\d+\.\d+(?:[.-]\d+)?/g, 'N')
    .replace(/(─|═| )+/g, '$1');
}

const json = (text: string): ApiValue => JSON.parse(text);

describe('pvesh get', () => {
  const cluster = openShell('pair');
  const stdout = (line: string) => cluster.run('PMX1', line).stdout;

  it('prints objects and lists as the real pvesh does', () => {
    const { run } = referenceCluster({ nodes: 2, release: '7.3' });
    expect(run('pve1', 'pvesh get /version').text).toBe(VERSION);
    expect(run('pve1', 'pvesh get /version --output-format json').text).toBe(VERSION_JSON);
    expect(normalise(run('pve1', 'pvesh get /nodes | cat').text)).toBe(normalise(NODES));
  });

  it('returns the same data in both JSON formats, whatever slashes surround the path', () => {
    const one = json(stdout('pvesh get /cluster/status --output-format json'));
    expect(json(stdout('pvesh get cluster/status/ --output-format json-pretty'))).toEqual(one);
    expect(one).toMatchObject([
      { type: 'cluster', name: 'pve-cluster', nodes: 2, quorate: 1 },
      { id: 'node/PMX1', local: 1, online: 1, nodeid: 1 },
      { id: 'node/PMX2', local: 0, online: 1, nodeid: 2 },
    ]);
    expect(stdout('pvesh get /cluster/status --quiet')).toBe('');
    expect(stdout('pvesh get /cluster/nextid')).toBe('100\n');
  });

  it('prints raw numbers with --human-readable 0', () => {
    expect(stdout('pvesh get /nodes --human-readable 0 | cat')).toMatch(/│ +16\d{9} │/);
  });

  it('proxies a request for another node over SSH', () => {
    cluster.run('PMX2', 'qm create 100 --name far');
    expect(stdout('pvesh get /nodes/PMX1/qemu --output-format json')).toBe('[]\n');
    expect(json(stdout('pvesh get /nodes/PMX2/qemu --output-format json'))).toMatchObject([
      { vmid: 100, name: 'far', status: 'stopped' },
    ]);
    expect(cluster.run('PMX1', 'pvesh --noproxy get /nodes/PMX2/qemu')).toMatchObject({
      stderr: 'proxy loop detected - aborting\n',
      exitCode: 255,
    });
    expect(stdout('pvesh get /nodes/localhost/version')).toBe(stdout('pvesh get /version'));
  });

  it.each([
    ['get /foo', "No 'get' handler defined for '/foo'\n", 1],
    ['get /nodes/PMX1/stopall', "No 'get' handler defined for '/nodes/PMX1/stopall'\n", 1],
    ['create /version', "No 'create' handler defined for '/version'\n", 1],
    ['create /nodes/PMX1/hosts', 'pvesh create /nodes/PMX1/hosts: not simulated yet\n', 255],
    ['get /cluster/acme', 'pvesh get /cluster/acme: not simulated yet\n', 255],
    ['get /access/permissions', 'pvesh get /access/permissions: not simulated yet\n', 255],
    ['ls /foo', "no such resource '/foo'\n", 255],
    ['ls /version', "resource '/version' does not define child links\n", 255],
    [
      'get /cluster/nextid --vmid 100',
      '400 Parameter verification failed.\nvmid: VM 100 already exists\npvesh get <api_path> [OPTIONS] [FORMAT_OPTIONS]\n',
      255,
    ],
    [
      'get /nodes/PMX9/lxc',
      "hostname lookup 'PMX9' failed - failed to get address info for: PMX9: Name or service not known\n",
      255,
    ],
    [
      'get /cluster/resources --type guest',
      "400 Parameter verification failed.\ntype: value 'guest' does not have a value in the enumeration 'vm, storage, node, sdn'\npvesh get <api_path> [OPTIONS] [FORMAT_OPTIONS]\n",
      255,
    ],
  ])('%s is refused', (words, stderr, exitCode) => {
    expect(cluster.run('PMX1', `pvesh ${words}`)).toMatchObject({ stdout: '', stderr, exitCode });
  });

  it('lists the children of a path and prints its usage', () => {
    expect(stdout('pvesh ls /cluster')).toMatch(/^Dr--- +acme\n(.*\n)*Dr--- +ha\n(.*\n)*-r--- +tasks\n$/);
    expect(stdout('pvesh ls /nodes')).toMatch(/^Dr--- +PMX1\nDr--- +PMX2\n$/);
    expect(stdout('pvesh usage /cluster/resources')).toBe('USAGE: pvesh get /cluster/resources [OPTIONS]\n');
  });

  it('cannot query a node that is down', () => {
    cluster.fault({ kind: 'power-off', host: 'PMX2' });
    cluster.advance(10_000);
    const { stderr, exitCode } = cluster.run('PMX1', 'pvesh get /nodes/PMX2/qemu');
    expect(stderr).toMatch(
      /^ssh: connect to host \S+ port 22: No route to host\nproxy handler failed: command '\/usr\/bin\/ssh .*' failed: exit code 255\n$/,
    );
    expect(exitCode).toBe(255);
    expect(json(stdout('pvesh get /nodes --output-format json'))).toMatchObject([
      { node: 'PMX1', status: 'online' },
      { node: 'PMX2', status: 'offline' },
    ]);
    const guests = () => json(stdout('pvesh get /cluster/resources --type vm --output-format json'));
    expect(guests()).toMatchObject([{ id: 'qemu/100', status: 'stopped' }]);
    cluster.advance(300_000);
    expect(guests()).toMatchObject([{ id: 'qemu/100', status: 'unknown' }]);
  });
});

describe('the API', () => {
  const cluster = haCluster([100, 101], [101]);
  cluster.advance(SETTLED_MS);
  const [upid = ''] = Object.keys(cluster.world.os.PMX1?.files ?? {}).flatMap(
    (path) => /UPID:.*/.exec(path)?.[0] ?? [],
  );
  const names = { node: 'PMX1', vmid: '101', upid };
  const simulated = apiPaths
    .map(({ pattern }) =>
      pattern.replace(
        /\{(\w+)\}/g,
        (all, name) => Object.entries(names).find(([key]) => key === name)?.[1] ?? all,
      ),
    )
    // HA groups are rejected in releases that have replaced them with rules (see `releases.test.ts`).
    .filter((path) => !path.includes('{') && !/\/lxc\/|\/ha\/groups/.test(path))
    .flatMap((path) => findPath(path) ?? [])
    .filter((path) => path.capabilities.includes('r') && endpointOf(path) !== undefined);

  it.each(simulated.map((path) => [path.pattern, path] as const))(
    '%s returns the properties that its schema requires',
    (_, path) => {
      const answer = runApiGet(cluster.world, 'PMX1', path, {});
      const returns = endpointOf(path)?.returns;
      if (returns === undefined || returns.kind === 'value') return;
      const rows: readonly ApiValue[] = returns.kind === 'list' && Array.isArray(answer) ? answer : [answer];
      const required = Object.entries(returns.properties).filter(([, { isOptional }]) => !isOptional);
      for (const row of rows) {
        expect(isObject(row)).toBe(true);
        for (const [name, { type }] of required) {
          expect(isObject(row) ? row[name] : undefined, name).toSatisfy((value: ApiValue) =>
            type === 'string' ? value !== undefined : typeof value === 'number',
          );
        }
      }
    },
  );

  it("reports a node's status consistently with free, df, uname and pveversion", () => {
    const { run } = referenceCluster({ nodes: 2 });
    const status = json(run('pve1', 'pvesh get /nodes/pve2/status --output-format json').text);
    expect(status).toMatchObject({
      memory: { total: Number(/Mem: +(\d+)/.exec(run('pve2', 'free -b').text)?.[1]) },
      rootfs: { avail: 1024 * Number(run('pve2', "df / | awk 'END { print $4 }'").text) },
      'current-kernel': { release: run('pve2', 'uname -r').text.trim() },
      pveversion: /^\S+/.exec(run('pve2', 'pveversion').text)?.[0],
    });
  });

  it("reports the configured replication jobs, and their status on the guest's node", () => {
    const { run } = referenceCluster({ nodes: 2 });
    const apiGet = (path: string) => json(run('pve1', `pvesh get ${path} --output-format json`).text);
    run('pve1', 'qm create 100');
    run('pve1', "printf 'local: 100-0\\n\\ttarget pve2\\n\\tschedule */1\\n' > /etc/pve/replication.cfg");
    const job = { id: '100-0', guest: 100, jobnum: 0, target: 'pve2', schedule: '*/1', type: 'local' };
    expect(apiGet('/cluster/replication')).toEqual([job]);
    expect(apiGet('/cluster/replication/100-0')).toEqual(json(run('pve1', 'pvesr read 100-0').text));
    expect(apiGet('/nodes/pve1/replication')).toMatchObject([{ ...job, last_sync: 0, fail_count: 0 }]);
    expect(apiGet('/nodes/pve2/replication')).toEqual([]);
  });

  it('reports the HA state of a guest', () => {
    const stdout = (line: string) =>
      json(cluster.run('PMX1', `pvesh get ${line} --output-format json`).stdout);
    expect(stdout('/nodes/PMX1/qemu/101/status/current')).toMatchObject({
      status: 'running',
      ha: { managed: 1, state: 'started' },
    });
    expect(stdout('/cluster/ha/resources')).toEqual([{ sid: 'vm:101', state: 'started', type: 'vm' }]);
    const lines = cluster.run('PMX1', 'ha-manager status').stdout.trimEnd().split('\n');
    const rows = stdout('/cluster/ha/status/current');
    expect(
      Array.isArray(rows) && rows.map((row: ApiValue) => isObject(row) && `${row.type} ${row.status}`),
    ).toEqual(lines);
  });
});
