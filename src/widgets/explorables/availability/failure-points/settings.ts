/** What the learner can change, the examples, and the link format. */
import {
  type Part,
  partsOf,
  QDEVICE_PLACES,
  type Setup,
} from '../../../../course/models/architecture/failure-points.ts';
import { architectures } from '../../../../course/worlds/architectures.ts';
import { wordIn } from '../../../ui/controls/link-fields.ts';
import type { Fields } from '../../../ui/frame/fragment.ts';
import type { SettingsCodec } from '../../../ui/frame/useLinkedSettings.ts';

export interface Settings extends Setup {
  readonly failed: readonly Part[];
  /** Parts that the learner has failed on their own. */
  readonly tested: readonly Part[];
  /** Otherwise failing one part repairs the previous one. */
  readonly isMultiple: boolean;
}

const BARE: Settings = {
  architecture: 'dual-node',
  hasSecondSwitch: false,
  hasSecondUps: false,
  qdevice: 'guest',
  hasLinks: false,
  isLanBusy: false,
  failed: [],
  tested: [],
  isMultiple: false,
};

const REFERENCE: Settings = { ...BARE, hasSecondUps: true, qdevice: 'external', hasLinks: true };

export const EXAMPLES = {
  'single-node': { ...BARE, architecture: 'single-node' },
  'dual-node': BARE,
  ceph: { ...BARE, architecture: 'ceph' },
  reference: REFERENCE,
  backup: { ...REFERENCE, hasLinks: false, isLanBusy: true },
  links: { ...REFERENCE, failed: ['link1', 'link2'], isMultiple: true },
  twoVotes: { ...REFERENCE, failed: ['qdevice', 'node1'], isMultiple: true },
} as const satisfies Record<string, Settings>;

export type Topic = 'stages' | 'dual-node';

export const TOPICS: Readonly<
  Record<Topic, { readonly initial: Settings; readonly examples: readonly (keyof typeof EXAMPLES)[] }>
> = {
  stages: { initial: { ...BARE, failed: ['switch1'], tested: ['switch1'] }, examples: architectures },
  'dual-node': { initial: REFERENCE, examples: ['reference', 'backup', 'links', 'twoVotes'] },
};

/** Applies a change and drops the parts that no longer exist. */
export function changed(settings: Settings, changes: Partial<Settings>): Settings {
  const next = { ...settings, ...changes };
  const exists = (part: Part) => partsOf(next).includes(part);
  const failed = next.failed.filter(exists).slice(next.isMultiple ? 0 : -1);
  const tested = new Set([...next.tested.filter(exists), ...(failed.length === 1 ? failed : [])]);
  return { ...next, failed, tested: [...tested] };
}

export function toggled(settings: Settings, part: Part): Settings {
  const { failed } = settings;
  return changed(settings, {
    failed: failed.includes(part) ? failed.filter((one) => one !== part) : [...failed, part],
  });
}

const FLAGS = [
  ['hasSecondSwitch', 'switch2'],
  ['hasSecondUps', 'ups2'],
  ['hasLinks', 'links'],
  ['isLanBusy', 'backup'],
  ['isMultiple', 'multiple'],
] as const;
const PART_LISTS = ['failed', 'tested'] as const;

export function encode(settings: Settings): Fields {
  const lists = PART_LISTS.filter((name) => settings[name].length > 0);
  return {
    stage: settings.architecture,
    qdevice: settings.qdevice,
    ...Object.fromEntries(FLAGS.filter(([key]) => settings[key]).map(([, name]) => [name, 'on'])),
    ...Object.fromEntries(lists.map((name) => [name, settings[name].join('-')])),
  };
}

function decode(topic: Topic, fields: Fields): Settings | null {
  const allowed = topic === 'stages' ? architectures : (['dual-node'] as const);
  const architecture = wordIn(fields, 'stage', 'dual-node', allowed);
  const qdevice = wordIn(fields, 'qdevice', TOPICS[topic].initial.qdevice, QDEVICE_PLACES);
  if (!architecture || !qdevice) return null;
  const settings = { ...BARE, architecture, qdevice };
  for (const [key, name] of FLAGS) {
    const word = wordIn(fields, name, 'off', ['on', 'off']);
    if (!word) return null;
    settings[key] = word === 'on';
  }
  for (const name of PART_LISTS) {
    const words = fields[name]?.split('-') ?? [];
    settings[name] = words.flatMap((word) => partsOf(settings).filter((part) => part === word));
    if (new Set(settings[name]).size !== words.length) return null;
  }
  return topic === 'stages' && (settings.hasLinks || settings.isLanBusy) ? null : settings;
}

export const codecFor = (topic: Topic): SettingsCodec<Settings> => ({
  id: `spof-${topic}`,
  initial: TOPICS[topic].initial,
  encode,
  decode: (fields) => decode(topic, fields),
});
