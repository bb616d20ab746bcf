/** The three HA services of each node, which `ha-manager status` does not show completely. */
import { expect, it } from 'vitest';
import { withFix } from '#my-cluster/risks/fixed.ts';
import { risksOf } from '#my-cluster/risks/risks.ts';
import { assumedSentences } from '#my-cluster/sentences/assumed-text.ts';
import { riskText } from '#my-cluster/sentences/risk-text.ts';
import { myClusterTexts } from '#my-cluster/sentences/texts.ts';
import { objectionsTo, pasteOf, soundOutputs, soundText } from './fields/sound-clusters.ts';
import { clusterOf } from './support.ts';

const text = myClusterTexts('en');

it('names a stopped service and its node, and the fix ends the risk', () => {
  const cluster = clusterOf(soundText('pair', ['pve2 systemctl', /active\n$/, 'failed\n']));
  const risk = risksOf(cluster).find(({ code }) => code === 'haUnitStopped');
  expect(risk).toMatchObject({ severity: 'critical', findings: [{ node: 'pve2', name: 'watchdog-mux' }] });
  expect(riskText(text, cluster, risk).why).toMatch(/watchdog-mux.*pve2/);
  expect(risksOf(withFix(cluster, risk)).map(({ code }) => code)).not.toContain('haUnitStopped');
});

it('says what it assumes of a paste without their states', () => {
  const without = pasteOf(soundOutputs('pair').filter(({ command }) => !command.startsWith('systemctl')));
  const assumed = (paste: string) => assumedSentences(text, clusterOf(paste)).join();
  expect(objectionsTo(without)).toBe('');
  expect(assumed(without)).toContain('watchdog-mux are running on pve1, pve2');
  expect(assumed(soundText('pair'))).not.toContain('watchdog-mux');
});
