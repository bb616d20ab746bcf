/** A drill's ticket, help and debrief, in a whole workbench. */
import { fireEvent } from '@testing-library/preact/pure';
import { afterEach, expect, it } from 'vitest';
import { caseNumberOf, parseCase } from '#course/drill/case-number.ts';
import { namesOf } from '#course/exercise/ticket-names.ts';
import { ticketSummaries } from '#site/exercises/tickets.ts';
import Drill from '#widgets/activities/drill/Drill.tsx';
import {
  chooseInMenu,
  click,
  closePage,
  enter,
  find,
  findAll,
  openPage,
  textsOf,
  until,
  untilText,
  waitAndPress,
} from '../../workbench/page.tsx';

afterEach(closePage);

const TICKETS = await ticketSummaries('en');

async function openCase(number: number): Promise<void> {
  openPage(<Drill lang="en" tickets={TICKETS} lessons={{}} />, { hash: `#?drill=case:${number}` });
  await until(() => expect(find('.guide-help, .drill-help')).not.toBeNull());
}

async function answer(cause: string): Promise<void> {
  await waitAndPress(cause, '.guide form label');
  await waitAndPress('Answer and show the debrief');
}

it('a solution that was shown counts as help after a reset and a reload', async () => {
  const number = caseNumberOf(TICKETS, 'space-2', 3);
  const { a, pool } = namesOf(parseCase(TICKETS, String(number)).seed);
  const reload = () => {
    fireEvent.blur(window);
    return openCase(number);
  };
  await openCase(number);
  await waitAndPress('Close ticket');
  await waitAndPress('Give up and close');
  await answer('I do not know.');
  await untilText('.guide h2:focus', 'Not resolved');
  expect(find('.guide-result')).toBeNull();
  await chooseInMenu('Reset');
  await untilText('.drill-ticket', 'Close ticket');
  await reload();
  await waitAndPress(a, '.term-tabs [role=tab]');
  await enter(`zfs list -o space; zfs destroy ${pool}/import`);
  await until(() => expect(findAll('.guide-goals [data-met=false]')).toEqual([]));
  await waitAndPress('Close ticket');
  await answer('A quota was limiting the whole pool.');
  await reload();
  await untilText('.drill-help', '1× solution shown');
  await untilText('.drill-answer', 'Not quite.');
  await untilText(
    '.guide-result',
    /You fixed the cause.*found no harm.*Reached: .*you named the wrong cause/,
  );
  await waitAndPress('Next: Clues');
  expect(findAll('.drill-clues [data-status=found]')).toHaveLength(1);
});

it('the ticket folds when the learner types, opens for a hint, and then stays as the learner set it', async () => {
  const isOpen = () => find('.ticket-fold').getAttribute('aria-expanded') === 'true';
  await openCase(caseNumberOf(TICKETS, 'replication-1', 3));
  expect([isOpen(), textsOf('.term-log')]).toEqual([true, ['']]);
  await enter('qm list');
  expect(isOpen()).toBe(false);
  await waitAndPress('Help: hint 1 of 3');
  expect(isOpen()).toBe(true);
  await click('.term-keys button');
  await until(() => expect(isOpen()).toBe(false));
  await click('.ticket-fold');
  await enter('qm list');
  expect(isOpen()).toBe(true);
});
