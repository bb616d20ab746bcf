/**
 * Runs in the browser: replaces each question's drop-downs with lines to write on, and lists the options below them.
 */
export function replaceDropDowns(): void {
  for (const question of document.querySelectorAll('.check:has(select)')) {
    const lists = [...question.querySelectorAll('select')];
    const choices = document.createElement('ul');
    for (const { value, text } of lists[0]?.options ?? []) {
      if (value === '-1') continue;
      const choice = document.createElement('li');
      choice.append(text);
      choices.append(choice);
    }
    lists.at(-1)?.closest('.answer-card')?.after(choices);
    for (const list of lists) {
      const line = document.createElement('span');
      line.className = 'paper-line';
      list.replaceWith(line);
    }
  }
}
