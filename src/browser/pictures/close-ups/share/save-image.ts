/** Saves a close-up as a PNG file: the drawing as it is on the screen, its caption, and a credit line. */
import { downloadCanvas, drawSvg } from '../../../base/dom/svg-image.ts';
import { wrapText } from '../kit/text.tsx';

const SCALE = 3;
const MARGIN = 12;
const LINE = 22;

export async function saveImage(figure: HTMLElement, credit: string): Promise<void> {
  const drawing = figure.querySelector<SVGSVGElement>('.close-up-stage > svg');
  const caption = figure.querySelector('.close-up-caption');
  if (!drawing?.parentElement || !caption) throw new Error('This run has no drawing.');
  // The animation may be playing, so read everything from the DOM before the first `await`.
  const svg = serializeDrawing(drawing);
  const { width, height } = drawing.viewBox.baseVal;
  const lines = wrapText(caption.textContent ?? '', width, 3, { size: 17 });

  const canvas = Object.assign(document.createElement('canvas'), {
    width: SCALE * (width + 2 * MARGIN),
    height: SCALE * (height + 4 * MARGIN + LINE * (lines.length + 0.5)),
  });
  const context = canvas.getContext('2d') as CanvasRenderingContext2D;
  const paint = (element: Element, bottom: number): void => {
    context.fillStyle = getComputedStyle(element).backgroundColor;
    context.fillRect(0, 0, canvas.width, bottom);
  };
  const write = (text: string, row: number, size: number, like: Element): void => {
    const { color, fontFamily } = getComputedStyle(like);
    Object.assign(context, {
      fillStyle: color,
      font: `${SCALE * size}px ${fontFamily}`,
      textAlign: 'center',
    });
    context.fillText(text, canvas.width / 2, SCALE * (height + 2 * MARGIN + LINE * (row + 1)), SCALE * width);
  };
  paint(figure, canvas.height);
  paint(drawing.parentElement, SCALE * (height + 2 * MARGIN));
  for (const [row, line] of lines.entries()) write(line, row, 16, caption);
  write(credit, lines.length, 11, figure);
  await drawSvg(canvas, svg, new DOMRect(SCALE * MARGIN, SCALE * MARGIN, SCALE * width, SCALE * height));
  await downloadCanvas(canvas, `one-pod-${figure.dataset['closeUp']}`);
}

/**
 * Serializes the drawing as a standalone SVG file. Inlines colors and fonts, because the page's style sheets
 * won't apply.
 */
function serializeDrawing(drawing: SVGSVGElement): string {
  const copy = drawing.cloneNode(true) as SVGSVGElement;
  const copies = copy.querySelectorAll<SVGElement>('*');
  for (const [index, element] of drawing.querySelectorAll('*').entries()) {
    const style = getComputedStyle(element);
    for (const name of ['fill', 'stroke', 'stroke-width', 'font-family'])
      copies[index]?.style.setProperty(name, style.getPropertyValue(name));
  }
  return new XMLSerializer().serializeToString(copy);
}
