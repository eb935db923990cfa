/** Shares a close-up as embed code or as an image file. */
import { copyText } from '../../../base/dom/copy-text.ts';
import { loadForAction } from '../../../base/loading/load.ts';
import { differsOnlyInSettings, type Places, readSettings, withSettings } from '../settings.ts';
import { embedAddress, iframeFor } from './embed-link.ts';

export interface SharedStep {
  /** The title for the iframe and the image's credit line, such as `One Pod, step 14: Score`. */
  readonly title: string;
  /** The addresses of the step's page, and of the page with only its close-up. */
  readonly page: string;
  readonly embed: string;
}

/** The result that the menu shows after sharing: a message, and possibly the embed code. */
export interface ShareResult {
  readonly message: string;
  readonly code?: string;
}

const isPublic = ({ page }: SharedStep): boolean =>
  !/^file:|^http:\/\/(?:localhost|[\d.]+|\[.*\])[:/]/.test(page);

export async function copyEmbed(
  step: SharedStep,
  original: string,
  program: string,
  places: Places,
): Promise<ShareResult> {
  const pendingCode = buildEmbedCode(step, original, program, places);
  const isCopied = await copyText(pendingCode.then((html) => html ?? Promise.reject()));
  const code = await pendingCode;
  if (!code) return { message: 'Nothing was copied.' };
  const sentences = [
    isCopied ? 'Copied.' : 'Copy this code.',
    `It has your settings, including any command that you typed there${differsOnlyInSettings(program, original, places) ? '' : ', but not your other edits'}.`,
    'It works in your own HTML pages and slides, unless they sandbox or isolate their frames.',
    'For Medium, dev.to and other sites without iframes, save an image.',
    isPublic(step) ? '' : 'It only works where this copy of the book can be opened.',
  ];
  return { message: sentences.join(' '), code };
}

/**
 * Builds the iframe code. The reader may be asked to confirm, because a setting can contain a command that
 * they typed. Returns undefined if they cancel.
 */
export async function buildEmbedCode(
  step: SharedStep,
  original: string,
  program: string,
  places: Places,
): Promise<string | undefined> {
  const text = withSettings(original, readSettings(program, places), places);
  const sharing = await loadForAction(
    'the code to embed',
    () => import('../../../base/dom/confirm-share.ts'),
  );
  if (!sharing) return undefined;
  const { confirmAndShare } = sharing;
  return confirmAndShare({ way: 'embed', files: { 'Your settings': text }, known: [original] }, () =>
    iframeFor(embedAddress(step.embed, original, program, places), step.title),
  );
}

export async function saveAsImage(step: SharedStep, figure: HTMLElement): Promise<ShareResult> {
  const images = await loadForAction('the code that saves an image', () => import('./save-image.ts'));
  if (!images) return { message: 'Nothing was saved.' };
  try {
    const credit = [step.title, isPublic(step) && step.page.replace(/^https?:\/\//, ''), 'CC BY 4.0'];
    await images.saveImage(figure, credit.filter(Boolean).join(' · '));
    return { message: 'Saved the image.' };
  } catch (error) {
    console.warn(error);
    return { message: 'Couldn’t save the image.' };
  }
}
