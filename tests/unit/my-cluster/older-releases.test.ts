import { expect, it } from 'vitest';
import { RISK_KINDS, type RiskCode } from '../../../src/my-cluster/risks/codes.ts';
import { risksOf } from '../../../src/my-cluster/risks/risks.ts';
import { riskText } from '../../../src/my-cluster/sentences/risk-text.ts';
import { myClusterTexts } from '../../../src/my-cluster/sentences/texts.ts';
import { clusterOf, corosyncConf } from './support.ts';

it.each(['8.4.1', '9.0.3', '9.1.1'])('no fix on %s depends on the HA commands of 9.2', (version) => {
  const cluster = clusterOf(
    `root@a:~# pveversion\npve-manager/${version}/42db4a6cf33dac83\n${corosyncConf(['a', 'b'])}`,
  );
  // Only a cluster that has `disarm-ha` can report that it is disarmed.
  expect(risksOf(cluster).map(({ code }) => code)).not.toContain('haDisarmed');
  const codes = (Object.keys(RISK_KINDS) as RiskCode[]).filter((code) => code !== 'haDisarmed');
  const fixes = codes.map((code) => {
    const risk = { id: code, code, severity: 'note', rows: [], findings: [], isAssumed: false } as const;
    const { fix, commands } = riskText(myClusterTexts('en'), cluster, risk);
    return fix + JSON.stringify(commands);
  });
  expect(fixes.join()).not.toMatch(/arm-ha|auto-rebalance/);
  const disarming = fixes.filter((fix) => /Disarm HA|HA (is )?disarmed/.test(fix));
  expect(disarming).not.toEqual([]);
  for (const fix of disarming) expect(fix).toMatch(/Before Proxmox VE 9\.2.*pve-ha-lrm.*pve-ha-crm/);
});
