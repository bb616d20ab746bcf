/** The settings of the single-point-of-failure widget, its examples and its link format. */
import {
  type Part,
  partsOf,
  QDEVICE_PLACES,
  type Setup,
} from '#course/models/architecture/failure-points.ts';
import { architectures } from '#course/three-architectures/architectures.ts';
import {
  anyText,
  type Format,
  flag,
  type LinkFields,
  linkCodec,
  list,
  oneOf,
  optional,
} from '../../../authoring.ts';

export interface Settings extends Setup {
  readonly failed: readonly Part[];
  /** Parts that the learner has tested as the only failure. */
  readonly tested: readonly Part[];
  /** Allows several failures at once. Otherwise, failing one part repairs the previous one. */
  readonly isMultiple: boolean;
}

const MINIMAL_DUAL_NODE: Settings = {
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

const REFERENCE: Settings = { ...MINIMAL_DUAL_NODE, hasSecondUps: true, qdevice: 'external', hasLinks: true };

export const EXAMPLES = {
  'single-node': { ...MINIMAL_DUAL_NODE, architecture: 'single-node' },
  'dual-node': MINIMAL_DUAL_NODE,
  ceph: { ...MINIMAL_DUAL_NODE, architecture: 'ceph' },
  reference: REFERENCE,
  backup: { ...REFERENCE, hasLinks: false, isLanBusy: true },
  links: { ...REFERENCE, failed: ['link1', 'link2'], isMultiple: true },
  twoVotes: { ...REFERENCE, failed: ['qdevice', 'node1'], isMultiple: true },
} as const satisfies Record<string, Settings>;

/**
 * The widget's variant: `stages` compares all architectures, and `dual-node` examines the two-node cluster in detail.
 */
export type Topic = 'stages' | 'dual-node';

export const TOPICS: Readonly<
  Record<Topic, { readonly initial: Settings; readonly examples: readonly (keyof typeof EXAMPLES)[] }>
> = {
  stages: {
    initial: { ...MINIMAL_DUAL_NODE, failed: ['switch1'], tested: ['switch1'] },
    examples: architectures,
  },
  'dual-node': { initial: REFERENCE, examples: ['reference', 'backup', 'links', 'twoVotes'] },
};

/** Applies a change and drops the parts that no longer exist. */
export function withChanges(settings: Settings, changes: Partial<Settings>): Settings {
  const next = { ...settings, ...changes };
  const exists = (part: Part) => partsOf(next).includes(part);
  const failed = next.failed.filter(exists).slice(next.isMultiple ? 0 : -1);
  const tested = new Set([...next.tested.filter(exists), ...(failed.length === 1 ? failed : [])]);
  return { ...next, failed, tested: [...tested] };
}

export function withPartToggled(settings: Settings, part: Part): Settings {
  const { failed } = settings;
  return withChanges(settings, {
    failed: failed.includes(part) ? failed.filter((one) => one !== part) : [...failed, part],
  });
}

const onOff = optional(flag('on', 'off'));
/**
 * The link format of a list of parts. It accepts any name, because the valid parts depend on the other fields;
 * `isValidForTopic` checks them.
 */
const parts = optional(list(anyText as Format<Part>, '-'));

function isValidForTopic(topic: Topic, settings: Settings): boolean {
  const existing = partsOf(settings);
  const isValid = (named: readonly Part[]) =>
    existing.filter((part) => named.includes(part)).length === named.length;
  if (!isValid(settings.failed) || !isValid(settings.tested)) return false;
  return topic === 'stages'
    ? !settings.hasLinks && !settings.isLanBusy
    : settings.architecture === 'dual-node';
}

const FIELDS: LinkFields<Settings> = {
  architecture: ['stage', oneOf(architectures)],
  qdevice: oneOf(QDEVICE_PLACES),
  hasSecondSwitch: ['switch2', onOff],
  hasSecondUps: ['ups2', onOff],
  hasLinks: ['links', onOff],
  isLanBusy: ['backup', onOff],
  isMultiple: ['multiple', onOff],
  failed: parts,
  tested: parts,
};

export function codecFor(topic: Topic) {
  const { initial } = TOPICS[topic];
  const codec = linkCodec(`spof-${topic}`, initial, FIELDS, {
    defaults: { ...MINIMAL_DUAL_NODE, qdevice: initial.qdevice },
    check: (settings) => (isValidForTopic(topic, settings) ? settings : null),
  });
  return { ...codec, opening: { ...initial, failed: [], tested: [] } };
}
