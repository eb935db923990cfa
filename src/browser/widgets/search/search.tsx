/** The search field, and its results below it. */
import './search.css';
import { render, type VNode } from 'preact';
import { useEffect, useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import { load } from '../../base/loading/load.ts';
import { SearchIndex, type SearchResult } from './index-reader.ts';

interface Results {
  readonly words: string;
  readonly found: readonly SearchResult[];
}

const NO_RESULTS: Results = { words: '', found: [] };

export function Search({ firstWords = '' }: { readonly firstWords?: string }): VNode {
  const index = useMemo(() => new SearchIndex(), []);
  const field = useRef<HTMLInputElement>(null);
  const list = useRef<HTMLOListElement>(null);
  const [text, setText] = useState(firstWords);
  const [results, setResults] = useState(NO_RESULTS);
  const words = text.trim();
  /** What the reader's last key does to the first result, once the results for `words` have arrived. */
  const [wanted, setWanted] = useState<'click' | 'focus'>();

  useLayoutEffect(() => {
    field.current?.focus();
    field.current?.select();
  }, []);
  useEffect(() => {
    let isLatest = true;
    const finding = load('the search', async () => (isLatest && words !== '' ? index.find(words) : []));
    void finding.then((found) => isLatest && setResults({ words, found }));
    return () => {
      isLatest = false;
    };
  }, [words, index]);
  useLayoutEffect(() => {
    if (!wanted || words !== results.words) return;
    setWanted(undefined);
    // The reader may have closed the search in the meantime.
    if (document.activeElement === field.current) list.current?.querySelector('a')?.[wanted]();
  }, [wanted, words, results]);

  /** The arrow keys move between the field and the results. Enter in the field opens the first result. */
  const onKeyDown = (event: KeyboardEvent): void => {
    const links = [...(list.current?.querySelectorAll('a') ?? [])];
    const at = links.indexOf(document.activeElement as HTMLAnchorElement);
    if (event.key === 'Enter' && at === -1) setWanted('click');
    else if (event.key === 'ArrowDown' && at === -1) setWanted('focus');
    else if (event.key === 'ArrowDown') links[at + 1]?.focus();
    else if (event.key === 'ArrowUp') (links[at - 1] ?? field.current)?.focus();
    else return;
    event.preventDefault();
  };

  return (
    <>
      <input
        ref={field}
        type="search"
        name="q"
        autocomplete="off"
        spellcheck={false}
        autoCorrect="off"
        autocapitalize="off"
        aria-label="Search the book"
        placeholder="A question, a term, or an error message"
        value={text}
        onInput={({ currentTarget }) => {
          setText(currentTarget.value);
          setWanted(undefined);
        }}
        onKeyDown={onKeyDown}
      />
      <p class="label" aria-live="polite" aria-atomic="true">
        {words === '' || words === results.words ? statusOf(results) : 'Searching…'}
      </p>
      <ol ref={list} role="list" onKeyDown={onKeyDown}>
        {results.found.map(({ address, title, page, excerpt }) => (
          <li key={address}>
            <a href={address}>
              <b>{title}</b> <span>{page}</span>
            </a>
            {excerpt.length > 0 && (
              <p>{excerpt.map((part, at) => (at % 2 === 1 ? <mark key={at}>{part}</mark> : part))}</p>
            )}
          </li>
        ))}
      </ol>
    </>
  );
}

function statusOf({ words, found }: Results): string | undefined {
  if (words === '') return undefined;
  if (found.length === 0) return `The book doesn’t mention “${words}”.`;
  return found.length === 1 ? '1 result' : `${found.length} results`;
}

/** Renders the standalone search page, with the initial query from the URL's `q` parameter. */
export function showSearch(element: Element): void {
  render(<Search firstWords={new URLSearchParams(location.search).get('q') ?? ''} />, element);
}
