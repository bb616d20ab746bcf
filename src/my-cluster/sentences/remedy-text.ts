/** How to fix a risk: advice, commands and the guide. */
import type { Cluster } from '../assumptions.ts';
import { RISK_KINDS, type RiskCode } from '../risks/codes.ts';
import { PLACEHOLDER } from '../risks/remedies/plan.ts';
import { remedyOf } from '../risks/remedies/remedies.ts';
import type { Risk } from '../risks/risks.ts';
import { guestLabel, nameList } from './names.ts';
import type { ClusterTexts } from './texts.ts';

interface CommandText {
  readonly node: string;
  readonly line: string;
  /** The condition to check or wait for before this command and the following ones. */
  readonly condition?: string;
}

export interface RemedyText {
  readonly fix: string;
  readonly commands: readonly CommandText[];
  /** The guide or lesson, as a site path without the language. */
  readonly page: string;
}

/** The risks whose fix says to disarm HA, for which only Proxmox VE 9.2 and later have a command. */
const FIXED_WHILE_DISARMED: readonly RiskCode[] = [
  'longToken',
  'decisiveVotes',
  'oneLink',
  'sharedPort',
  'sharedBond',
  'sharedSwitch',
  'storageNetwork',
  'twoNode',
  'missingBridge',
  'clientNetwork',
];

function pageOf({ code, findings }: Risk): string {
  const isQdevice = code === 'missingVotes' && findings.every(({ name }) => name === 'QDevice');
  return isQdevice ? 'how-to/replace-qdevice' : RISK_KINDS[code].page;
}

export function remedyText(text: ClusterTexts, cluster: Cluster, risk: Risk): RemedyText {
  const { inventory } = cluster;
  const { code } = risk;
  const { commands, leftOut } = remedyOf(cluster, risk);
  const hasPlaceholder = commands.some(({ line }) => line.search(PLACEHOLDER) >= 0);
  const needsBootDisk = commands.some(({ line }) => line.includes('<NEW-PARTITION-'));
  const needsDisarming =
    FIXED_WHILE_DISARMED.includes(code) ||
    commands.some(({ conditions }) => conditions?.includes('configChecked'));
  const skipped = inventory.guests.filter(({ id }) => leftOut.has(id)).map(guestLabel);
  return {
    fix: [
      text(`fix.${code}`),
      ...(needsDisarming ? [text('fix.disarm')] : []),
      ...(needsBootDisk ? [text('fix.bootDisk')] : []),
      ...(skipped.length > 0 ? [text('fix.leftOut', { guests: nameList(text, skipped) })] : []),
      ...(hasPlaceholder ? [text('fix.placeholder')] : []),
      ...(inventory.isAnonymised && commands.length > 0 ? [text('fix.anonymised')] : []),
    ].join(' '),
    commands: commands.map(({ node, line, conditions }) => ({
      node,
      line,
      condition: conditions?.map((each) => text(`fix.when.${each}`)).join(' '),
    })),
    page: needsBootDisk ? 'how-to/replace-boot-disk' : pageOf(risk),
  };
}
