/**
 * All quiz question templates, by the name that a question gives under `template:`. Only the build, tools and tests
 * load them.
 */
import type { Template } from '../template.ts';
import { availabilityTemplates } from './availability.ts';
import { clusterTemplates } from './cluster.ts';
import { clusterRunTemplates } from './cluster-runs.ts';
import { storageTemplates } from './storage.ts';
import { zfsRunTemplates } from './zfs-runs.ts';

export const TEMPLATES: Readonly<Record<string, Template>> = {
  ...availabilityTemplates,
  ...clusterTemplates,
  ...storageTemplates,
  ...clusterRunTemplates,
  ...zfsRunTemplates,
};
