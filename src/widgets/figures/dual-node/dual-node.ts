import type { Setup } from '#course/models/architecture/failure-points.ts';

/** The finished dual node, as the model of failure points describes it. */
export const DUAL_NODE: Setup = {
  architecture: 'dual-node',
  hasSecondSwitch: true,
  hasSecondUps: false,
  qdevice: 'external',
  hasLinks: true,
  isLanBusy: false,
};
