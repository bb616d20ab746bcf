/** Checks where a dataset property applies and whether it is inherited. */
import { findDatasetProperty } from '../dataset-properties.ts';

/** Whether the property applies to this dataset type. User properties apply to all. */
export function isValidFor(name: string, type: 'filesystem' | 'volume'): boolean {
  const property = findDatasetProperty(name);
  return property === undefined || property.appliesTo.includes(type);
}

/** Whether descendants inherit the property. */
export function isInheritable(name: string): boolean {
  const attribute = findDatasetProperty(name)?.attribute;
  return attribute === undefined || attribute === 'inherit' || attribute === 'onetime';
}
