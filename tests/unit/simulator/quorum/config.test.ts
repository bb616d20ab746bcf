/** Tests parsing and formatting corosync.conf as Proxmox VE writes it, and the errors that corosync reports. */

import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { formatCorosyncConfig, parseCorosyncConfig } from '#simulator/quorum/config.ts';
import { checkConfig, checkServices } from '#simulator/quorum/config-check.ts';
import { parseConfigText } from '#simulator/quorum/config-text.ts';
import type { CorosyncConfig } from '#simulator/quorum/types.ts';
import { createWorld } from '#simulator/scenario.ts';
import { LAB } from '#simulator/scenarios/lab-world.ts';
import { loadRecordings } from '#tools/conformance/load.ts';
import type { QuorumRecording } from '#tools/conformance/recording.ts';

const TWO_NODES = `logging {
  debug: off
  to_syslog: yes
}

nodelist {
  node {
    name: pmx1
    nodeid: 1
    quorum_votes: 1
    ring0_addr: 192.168.10.11
  }
  node {
    name: pmx2
    nodeid: 2
    quorum_votes: 1
    ring0_addr: 192.168.10.12
  }
}

quorum {
  device {
    model: net
    net {
      algorithm: ffsplit
      host: 192.168.10.250
      tls: on
    }
    votes: 1
  }
  provider: corosync_votequorum
}

totem {
  cluster_name: pve-cluster
  config_version: 3
  interface {
    linknumber: 0
  }
  ip_version: ipv4-6
  link_mode: passive
  secauth: on
  token_coefficient: 125
  version: 2
}

`;

const recordings: QuorumRecording[] = loadRecordings('tests/recordings/quorum').flatMap((entry) =>
  entry.family === 'quorum' ? [entry.recording] : [],
);

function parsed(text: string): CorosyncConfig {
  const result = parseCorosyncConfig(text);
  if (!result.ok) throw new Error(result.error);
  return result.config;
}

describe('corosync.conf', () => {
  test('is formatted as Proxmox VE writes it', () => {
    const config = parsed(TWO_NODES);
    expect(config).toMatchObject({ clusterName: 'pve-cluster', configVersion: 3, tokenCoefficientMs: 125 });
    expect(config.device).toEqual({ host: '192.168.10.250', algorithm: 'ffsplit', tls: 'on', votes: 1 });
    expect(formatCorosyncConfig(config)).toBe(TWO_NODES);
  });

  test('round-trips byte for byte for every recorded cluster', () => {
    for (const recording of recordings) {
      const text = recording.config['corosync.conf'];
      expect(formatCorosyncConfig(parsed(text)), recording.name).toBe(text);
    }
  });

  test('may have comments, blanks and sections in any order', () => {
    const text =
      '# c\ntotem {\n\tversion:2\n\n  cluster_name:   x \n}\nquorum{\nprovider: corosync_votequorum\n}\n';
    expect(parsed(text)).toMatchObject({ clusterName: 'x', nodes: [], configVersion: 0 });
  });

  test('with arbitrary text is parsed or rejected with a line number, without throwing', async () => {
    await fc.assert(
      fc.property(fc.string({ unit: fc.constantFrom('{', '}', ':', 'a', ' ', '\n', '#') }), (text) => {
        const tree = parseConfigText(text);
        if (!tree.ok) expect(tree.line).toBeGreaterThan(0);
      }),
    );
  });
});

function check(config: string | undefined, authkey: string | undefined) {
  const hosts = [{ name: 'pmx1', role: 'pve', addresses: { lan: '192.168.10.11' }, isOff: true }] as const;
  return checkConfig(
    createWorld({ ...LAB, name: 'check', hosts, clusterFiles: { pmx1: { config, authkey } } }, 1),
    'pmx1',
  );
}

function serviceRefusal(text: string) {
  const result = parseCorosyncConfig(text);
  if (!result.ok) throw new Error(result.error);
  return checkServices(result.root, result.config);
}

describe('the configuration check', () => {
  const recording = recordings.find(({ name }) => name === 'e2-config-errors');
  const errors = recording?.steps.filter((step) => step.action === 'config') ?? [];

  test.each(errors.map((step) => [step.detail ?? '', step] as const))('%s', (detail, step) => {
    const result = check(step.stdout, detail === 'missing authkey' ? undefined : 'key');
    const tested = recording?.steps.find(
      (other) => other.event === step.event && other.cmd === 'corosync -t',
    );
    expect(result.ok ? 0 : result.status).toBe(tested?.exit);
    if (!result.ok) {
      const { stdout = '', stderr = '' } = tested ?? {};
      expect(stdout + stderr).toContain(result.error);
      expect(stdout + stderr).toContain(result.place);
    }
  });

  test('reports a missing file', () => {
    const result = check(undefined, undefined);
    expect(result).toMatchObject({
      ok: false,
      error: "Can't read file /etc/corosync/corosync.conf: No such file or directory",
      status: 8,
    });
  });

  test('refuses options that exclude each other when services are loaded', () => {
    const text = TWO_NODES.replace('  provider:', '  two_node: 1\n  provider:');
    expect(serviceRefusal(text)?.error).toBe(
      'configuration error: two_node and quorum device cannot be configured at the same time!',
    );
    expect(serviceRefusal(TWO_NODES)).toBeUndefined();
  });
});
