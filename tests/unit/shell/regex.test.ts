import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { backtrackingRegex } from '#shell/regex/backtracking.ts';
import { openShell } from '../support/shell.ts';

const terminal = openShell();
const output = (line: string) => terminal.run('PMX1', line).text.trimEnd();
const LONG = `${'a'.repeat(60)}c`;
const STARS = `${'*a'.repeat(20)}*b`;

describe('patterns that take exponential time with backtracking', () => {
  it.each([
    ["echo 'the quick brown fox jumps over the lazy dog and runs far away!' | grep -cE '^(\\w+ ?)*$'", '0'],
    [`echo ${LONG} | grep -cwE '(a+)+'`, '0'],
    [`echo ${LONG} | sed -E 's/^(a+)+$/x/'`, LONG],
    [`echo ${LONG} | awk '/^(a+)+$/ { n++ } END { print n + 0 }'`, '0'],
    [`[[ ${LONG} =~ ^(a+)+$ ]]; echo $?`, '1'],
    ["pgrep -f '^(.+)+%$'; echo $?", '1'],
    ["journalctl -g '^(.+)+%%$'", '-- No entries --'],
    [`[[ ${LONG} == ${STARS} ]]; echo $?`, '1'],
    [`x=${LONG}; echo \${x##${STARS}} \${x//${STARS}/y}`, `${LONG} ${LONG}`],
    [`touch ${LONG}; find . -name '${STARS}'; echo ${STARS}`, STARS],
    [`echo ${LONG} | uniq -f 70`, LONG],
  ])('%s', (line, expected) => expect(output(line)).toBe(expected));
});

describe('matches', () => {
  it.each([
    ["echo abcd | grep -oE 'a|ab|abc'", 'abc'],
    ["echo 'a ab a-a' | grep -ow a", 'a\na\na'],
    ["echo 'hello book' | grep -o '\\(.\\)\\1'", 'll\noo'],
    ["echo 'votes: 12' | grep -oP 'votes: \\K\\d+'", '12'],
    ["echo 'a=1, b=2;' | grep -oP '(?<==)\\d(?=;)'", '2'],
    ["echo a | grep '\\1'", 'grep: Invalid back reference'],
    ["echo baaac | sed 's/a*/x/g'", 'xbxcx'],
    ["echo 'a&b' | sed 's/[&~]/ /'", 'a b'],
    ["echo a1b2c | awk -F '([0-9])' '{ print NF, $2 }'", '3 b'],
    [`[[ vm:100 =~ ^(vm|ct):([0-9]+)$ ]] && echo \${BASH_REMATCH[2]} $BASH_REMATCH`, '100 vm:100'],
    ['[[ ( "a b" =~ (a b) ) && 7 =~ [[:digit:]] ]]; echo $?', '0'],
    ['[[ abc =~ "a.c" ]]; echo $?', '1'],
    ["p='('; [[ a =~ $p ]]; echo $?", '2'],
    ['echo =~ | cat', '=~'],
  ])('%s', (line, expected) => expect(output(line)).toBe(expected));

  it('are the same with the step-counting matcher as with a native RegExp', async () => {
    const atom = fc.constantFrom('a', 'b', '.', '[ab]', '(a|bc)', '(?:ab?)', '\\1');
    const term = fc.tuple(atom, fc.constantFrom('', '*', '+', '?', '{2}', '{1,2}', '+?', '(?!c)', '$'));
    const text = fc.string({ unit: fc.constantFrom('a', 'b', 'c') });
    const property = fc.property(fc.array(term, { maxLength: 4 }), text, (terms, subject) => {
      const source = `(.)${terms.flat().join('')}`;
      const found = backtrackingRegex(source, false).search(subject)(0);
      const native = new RegExp(source).exec(subject);
      expect([found?.start, found?.groups[0]]).toEqual([native?.index, native?.[0]]);
    });
    await fc.assert(property, { numRuns: 1000 });
  });
});
