/** Pool feature flags: the OpenZFS versions that support them, and their states in a pool. */
import { FEATURES, type Feature } from './features-table.ts';
import type { OpenZfsVersion } from './types.ts';

/** The simulated OpenZFS versions, oldest first. */
export const OPENZFS_VERSIONS: readonly OpenZfsVersion[] = ['0.7', '0.8', '2.1', '2.2', '2.3', '2.4'];

export type FeatureState = 'disabled' | 'enabled' | 'active';
export type FeatureStates = Readonly<Record<string, FeatureState>>;

/** Is `version` at least `since`? */
export function isAtLeast(version: OpenZfsVersion, since: OpenZfsVersion): boolean {
  return OPENZFS_VERSIONS.indexOf(version) >= OPENZFS_VERSIONS.indexOf(since);
}

/** The features that a version supports, in its listing order. */
export function featuresOf(version: OpenZfsVersion): readonly Feature[] {
  return FEATURES.filter(({ since }) => isAtLeast(version, since));
}

/** The feature states of a new pool. Some features are active from the first transaction group. */
export function newFeatures(version: OpenZfsVersion, isWanted: (feature: string) => boolean): FeatureStates {
  const state = ({ name, isActiveFromStart }: Feature): FeatureState => {
    if (!isWanted(name)) return 'disabled';
    return isActiveFromStart ? 'active' : 'enabled';
  };
  return Object.fromEntries(featuresOf(version).map((feature) => [feature.name, state(feature)]));
}

/** Whether a feature is enabled or active. */
export function isEnabled(features: FeatureStates, name: string): boolean {
  return (features[name] ?? 'disabled') !== 'disabled';
}

/** Returns the states with these features moved from enabled to active. */
export function withActiveFeatures(features: FeatureStates, ...names: string[]): FeatureStates {
  const changed = names.filter((name) => features[name] === 'enabled');
  if (changed.length === 0) return features;
  return { ...features, ...Object.fromEntries(changed.map((name) => [name, 'active' as const])) };
}

/** Returns the states with this feature moved from active back to enabled. */
export function withInactiveFeature(features: FeatureStates, name: string): FeatureStates {
  return features[name] === 'active' ? { ...features, [name]: 'enabled' } : features;
}

/** Returns the states with these features enabled, or active if they become so at once. */
export function withEnabledFeatures(features: FeatureStates, names: readonly string[]): FeatureStates {
  const states = FEATURES.filter(({ name }) => names.includes(name) && !isEnabled(features, name)).map(
    ({ name, isActiveFromStart }) => [name, isActiveFromStart ? 'active' : 'enabled'] as const,
  );
  return { ...features, ...Object.fromEntries(states) };
}

/** The features in a compatibility file such as `openzfs-2.1-linux`; undefined for an unknown file. */
function featuresOfFile(file: string): readonly Feature[] | undefined {
  const [, version] = /^openzfs(?:onlinux)?-(\d\.\d)(?:-linux)?$/.exec(file) ?? [];
  const known = OPENZFS_VERSIONS.find((candidate) => candidate === version);
  return known && featuresOf(known);
}

/** Whether the value is `off`, `legacy` or a list of known compatibility files. */
export function isKnownCompatibility(compatibility: string): boolean {
  const isWord = ['off', 'legacy', ''].includes(compatibility);
  return isWord || compatibility.split(',').every((file) => featuresOfFile(file) !== undefined);
}

/** The features allowed by a `compatibility` value: the intersection of its files. */
export function compatibleFeatures(version: OpenZfsVersion, compatibility: string): ReadonlySet<string> {
  const all = featuresOf(version).map(({ name }) => name);
  if (compatibility === 'legacy') return new Set();
  if (compatibility === 'off' || compatibility === '') return new Set(all);
  const lists = compatibility.split(',').map((file) => featuresOfFile(file)?.map(({ name }) => name) ?? []);
  return new Set(all.filter((name) => lists.every((list) => list.includes(name))));
}
