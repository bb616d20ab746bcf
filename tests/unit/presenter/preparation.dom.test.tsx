import { expect, it, vi } from 'vitest';
import { customDecks } from '#presenter/custom/storage.ts';
import { storedPresenter, storePresenter } from '#presenter/details/stored-details.ts';
import Preparation from '#presenter/preparation/Preparation.tsx';
import { talkInputMode } from '#widgets/activities/demo/demo-input-mode.ts';
import { named } from '../support/dom.ts';
import {
  fieldOf,
  fill,
  find,
  findAll,
  openPage,
  textsOf,
  untilText,
  waitAndPress,
} from '../widgets/workbench/page.tsx';
import { SHORT_DECK } from './short-deck.ts';

vi.mock('#presenter/powerpoint/powerpoint.ts', () => ({ powerPointOf: () => new Blob([]) }));

function openPreparation(query = ''): void {
  history.replaceState(null, '', `/${query}`);
  vi.stubGlobal('isSecureContext', false);
  openPage(
    <Preparation
      lang="en"
      pages={{ webinar: '/webinar/', talk: '/deck/', modules: '/modules/' }}
      modules={['M2', 'M7'].map((id) => ({ id, title: id, part: `Part of ${id}` }))}
      lengths={{ webinar: 2100 }}
    />,
  );
}

const linkTo = (view: string) => named(`Open the ${view} view`, 'a').getAttribute('href');

it('offers the webinar first, and links to each view of the chosen deck', async () => {
  customDecks.write('1', SHORT_DECK);
  openPreparation();
  expect(textsOf('.prep option')[0]).toBe('Webinar (35:00 min)');
  expect(linkTo('speaker')).toBe('/webinar/?view=speaker&deck=webinar&format=16:9');
  await fill(fieldOf('Deck'), 'short');
  await fill(findAll('select')[1], '4:3');
  expect(linkTo('audience')).toBe('/deck/?view=audience&deck=short&format=4:3');
  await fill(fieldOf('Deck'), 'own');
  expect(linkTo('speaker')).toBe('/modules/?view=speaker&deck=own&id=1&format=4:3');
});

it('has one entry for the module decks, which a link selects', async () => {
  openPreparation('?deck=M7');
  expect([fieldOf('Deck').value, fieldOf('Module').value]).toEqual(['module', 'M7']);
  await fill(fieldOf('Module'), 'M2');
  expect(linkTo('speaker')).toBe('/modules/?view=speaker&deck=M2&format=16:9');
  await fill(fieldOf('Deck'), 'webinar');
  expect(textsOf('label')).not.toContain('Module');
});

it('remarks on a colour that it adjusts, and on one that it cannot read', async () => {
  openPreparation();
  await fill(fieldOf('Your accent colour'), 'ff0');
  await untilText('.prep-details', /too low on light slides, so they use the darker #\w{6}/);
  await fill(fieldOf('Your accent colour'), '#12');
  await untilText('.field-issue', 'This is not a colour');
  expect(storedPresenter().accent).toBe('#12');
});

it('shows the colour and footer of the chosen deck in place of the presenter’s', async () => {
  storePresenter('footer', 'Mine');
  customDecks.write('1', JSON.stringify({ ...JSON.parse(SHORT_DECK), accent: '#660000', footer: 'Theirs' }));
  openPreparation('?deck=own');
  await untilText('.prep-details', 'This deck’s logo');
  expect(fieldOf('This deck’s footer')).toMatchObject({ value: 'Theirs', readOnly: true });
  expect(fieldOf('This deck’s accent colour').value).toBe('#660000');
  expect(textsOf('label')).not.toContain('Your footer');
  await fill(fieldOf('Deck'), 'webinar');
  expect(fieldOf('Your footer')).toMatchObject({ value: 'Mine', readOnly: false });
});

it('asks before it deletes the logo', async () => {
  storePresenter('logo', 'data:image/png;base64,AAAA');
  openPreparation();
  await waitAndPress('Remove the logo');
  await waitAndPress('Cancel');
  expect(storedPresenter().logo).not.toBe('');
  await waitAndPress('Remove the logo');
  await waitAndPress('Delete the logo');
  expect(storedPresenter().logo).toBe('');
});

it('names the PowerPoint file after the own deck', async () => {
  const links = vi.spyOn(HTMLAnchorElement.prototype, 'click').mockReturnValue().mock.contexts;
  customDecks.write('1', JSON.stringify({ ...JSON.parse(SHORT_DECK), name: 'Tag 1: Büro/Süd' }));
  openPreparation('?deck=own');
  await waitAndPress('Save as PowerPoint');
  await untilText('.prep-status', 'has been saved');
  expect(links[0].download).toBe('quorate-tag-1-büro-süd-en.pptx');
});

it('saves the public address, and warns if the audience cannot open it', async () => {
  openPreparation();
  await untilText('.prep-check', 'The audience cannot open');
  await fill(fieldOf(/^Public address/), '192.168.1.9:4321');
  await untilText('.prep-check', 'only inside your network');
  await fill(fieldOf(/^Public address/), 'example.org/course');
  expect(find('.prep-check').dataset.mark).toBe('yes');
  expect(storedPresenter().address).toBe('example.org/course');
});

it('saves the form of the live demo, and checks the demo in that form', async () => {
  openPreparation();
  await fill(fieldOf('Show the live demo'), 'click');
  expect(talkInputMode()).toBe('click');
  await waitAndPress('Check the live demo');
  await untilText('.prep-check', 'All 10 steps of the demo have passed.');
});
