/** `/demo-steps/VERSION/FORM-INDEX.bin`: the live demo's prepared steps. */
import { gzipSync } from 'node:zlib';
import type { APIRoute, GetStaticPaths } from 'astro';
import { ROUTE_LOCALES, toLang } from '../lang.ts';
import { preparedDemo } from '../worlds/demo-steps.ts';

export const getStaticPaths: GetStaticPaths = async () => {
  const paths = ROUTE_LOCALES.map(async ({ locale }) => {
    const { version, files } = await preparedDemo(toLang(locale ?? ''));
    return [...files].map(([name, text]) => ({
      params: { locale, version, file: name.replace(/\.bin$/, '') },
      props: { text },
    }));
  });
  return (await Promise.all(paths)).flat();
};

export const GET: APIRoute<{ text: string }> = ({ props }) => new Response(gzipSync(props.text));
