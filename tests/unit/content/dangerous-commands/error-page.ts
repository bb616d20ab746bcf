/** Reads the procedures of the error page as a reader does. */
import { elementsOf, isComponent, parsePage, readPage, textOf } from '#tools/content/lesson-page.ts';

export const pageIn = (lang) => readPage(lang, 'how-to/error-messages').tree;
export const entry = (lang, id) =>
  elementsOf(pageIn(lang)).find(({ attributes }) => attributes.id === id).node;
export const markdown = (text) => parsePage('en', 'sample', text).tree;

const ENGLISH = { Replizierung: 'Replication', 'Beim Booten starten': 'Start at boot' };

/** What a text tells the reader to use, in reading order: its code, its links, and the pages of the web interface. */
export function cuesIn(node) {
  if (node.type === 'inlineCode') return [node.value];
  if (node.type === 'link') return [node.url.replace(/^\/en\/|^\/|^https.*#/, '')];
  if (isComponent(node, 'Ui'))
    return [
      textOf('en', node)
        .replace(/.* → /, '')
        .replace(/Replizierung|Beim Booten starten/, (label) => ENGLISH[label]),
    ];
  return (node.children ?? []).flatMap(cuesIn);
}

export function deleteJobs(cluster, concerns) {
  const jobs = JSON.parse(cluster.type('PMX1', 'pvesh get /cluster/replication --output-format json'));
  for (const { id } of jobs.filter(concerns)) cluster.type('PMX1', `pvesr delete ${id}`);
  cluster.wait(180);
}
