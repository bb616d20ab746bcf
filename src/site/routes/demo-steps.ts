/** `/demo-steps/VERSION/FORM-INDEX.bin`: the live demo's prepared steps. */
import type { APIRoute, GetStaticPaths } from 'astro';
import { ROUTE_LOCALES, toLang } from '../lang.ts';
import { preparedDemo } from '../worlds/demo-steps.ts';

export const getStaticPaths: GetStaticPaths = async () => {
  const paths = ROUTE_LOCALES.map(async ({ locale }) => {
    const { version, files } = await preparedDemo(toLang(locale ?? ''));
    return [...files].map(([name, content]) => ({
      params: { locale, version, file: name.replace(/\.bin$/, '') },
      props: { content },
    }));
  });
  return (await Promise.all(paths)).flat();
};

export const GET: APIRoute<{ content: Uint8Array<ArrayBuffer> }> = ({ props }) => new Response(props.content);
