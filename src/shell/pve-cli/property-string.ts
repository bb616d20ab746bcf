/** Validates property strings such as `vmdata:8,ssd=1`. */
import { readOptions } from '../../simulator/guests/disks.ts';

/** Returns a validator that accepts only the given keys. The first value may omit its key. */
export function refuseOtherParts(
  keys: readonly string[],
): (text: string, name: string) => string | undefined {
  return (text, name) => {
    const [first = '', ...rest] = text.split(',');
    const named = Object.keys(readOptions([...(/^[\w-]+=/.test(first) ? [first] : []), ...rest].join(',')));
    const strange = named.filter((key) => !keys.includes(key));
    if (strange.length === 0) return undefined;
    const problem = 'property is not defined in schema and the schema does not allow additional properties';
    return ['invalid format - format error', ...strange.map((key) => `${name}.${key}: ${problem}`)].join(
      '\n',
    );
  };
}
