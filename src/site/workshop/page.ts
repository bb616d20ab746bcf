import { toLang } from '#i18n/language.ts';
import { publicUrlTexts } from '#presenter/audience/audience-address.ts';
import { publicAddress, reachOf } from '#widgets/ui/frame/public-address.ts';

// Script of the workshop pages: writes out each link's full URL for printing, and enables the print button.
for (const link of document.querySelectorAll<HTMLAnchorElement>('.workshop [data-address]')) {
  const address = publicAddress(link.href);
  link.textContent = address;
  if (reachOf(address) === 'computer')
    link.after(` (${publicUrlTexts(toLang(document.documentElement.lang))('caption.computer')})`);
}

const button = document.querySelector<HTMLButtonElement>('.workshop [name="print"]');
if (button) {
  button.addEventListener('click', () => print());
  button.disabled = false;
}
