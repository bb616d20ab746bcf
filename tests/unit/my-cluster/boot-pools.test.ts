/** Advice that gives a boot pool another disk must warn about the boot loader. */
import { describe, expect, it } from 'vitest';
import { LANGUAGES } from '#i18n/language.ts';
import { risksOf } from '#my-cluster/risks/risks.ts';
import { remedyText } from '#my-cluster/sentences/remedy-text.ts';
import { myClusterTexts } from '#my-cluster/sentences/texts.ts';
import { clusterOf } from './support.ts';

const mirror = (state: string, ...rows: string[]) =>
  [`POOL ${state} 0 0 0`, `  mirror-0 ${state} 0 0 0`, '    sda ONLINE 0 0 0', ...rows].join('\n');

const POOLS = {
  failedDisk: mirror('DEGRADED', '    sdb FAULTED 0 0 0'),
  unhealthyPool: mirror('DEGRADED', '    sdb ONLINE 0 0 0'),
  diskErrors: mirror('ONLINE', '    sdb ONLINE 0 0 7'),
  spareInUse: mirror(
    'DEGRADED',
    '    spare-1 DEGRADED 0 0 0\n      sdb FAULTED 0 0 0\n      sdc ONLINE 0 0 0',
  ),
  resilvering: `pool: POOL\nstate: ONLINE\nscan: resilver in progress since Mon Jan  5 10:00:00 2026\nconfig:\nNAME STATE READ WRITE CKSUM\n${mirror('ONLINE', '    sdb ONLINE 0 0 0 (resilvering)')}`,
  fullPool: `${mirror('ONLINE', '    sdb ONLINE 0 0 0')}\nPOOL 1T 900G 100G - - 9% 90% 1.00x ONLINE -`,
};

describe.each(LANGUAGES)('in %s', (lang) => {
  it.each(Object.entries(POOLS))('the fix for %s warns only on a boot pool', (code, text) => {
    const warns = (paste: string) => {
      const cluster = clusterOf(paste);
      const risk = risksOf(cluster).find((each) => each.code === code);
      return risk && /boot ?loader/i.test(remedyText(myClusterTexts(lang), cluster, risk).fix);
    };
    const named = (name: string) => text.replaceAll('POOL', name);
    const onPartitions = named('system').replace(/sd[ab]/g, '$&3');
    expect([named('rpool'), onPartitions, named('tank')].map(warns)).toEqual([true, true, false]);
  });
});
