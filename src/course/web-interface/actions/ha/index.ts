import type { Action } from '../../action.ts';
import { ARMING_ACTIONS } from './arming.ts';
import { editCrs } from './crs.ts';
import { createGroup, editGroup, removeGroup } from './groups.ts';
import { addResource, editResource, manageHa, removeResource } from './resources.ts';
import { NODE_RULE_ACTIONS, RESOURCE_RULE_ACTIONS } from './rules.ts';

export { manageHa };

export const HA_ACTIONS: readonly Action[] = [
  ...ARMING_ACTIONS,
  editCrs,
  addResource,
  editResource,
  removeResource,
  manageHa,
  ...Object.values(NODE_RULE_ACTIONS),
  ...Object.values(RESOURCE_RULE_ACTIONS),
  createGroup,
  editGroup,
  removeGroup,
];
