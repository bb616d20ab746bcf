/** Validates property strings such as `vmdata:8,ssd=1`. */
import { parseDeviceOptions } from '../../simulator/guests/disks.ts';

/** Returns a validator that accepts only the given keys. The first value may omit its key. */
export function propertyKeysValidator(
  keys: readonly string[],
): (text: string, name: string) => string | undefined {
  return (text, name) => {
    const [first = '', ...rest] = text.split(',');
    const named = Object.keys(
      parseDeviceOptions([...(/^[\w-]+=/.test(first) ? [first] : []), ...rest].join(',')),
    );
    const unknownKeys = named.filter((key) => !keys.includes(key));
    if (unknownKeys.length === 0) return undefined;
    const problem = 'property is not defined in schema and the schema does not allow additional properties';
    return ['invalid format - format error', ...unknownKeys.map((key) => `${name}.${key}: ${problem}`)].join(
      '\n',
    );
  };
}
