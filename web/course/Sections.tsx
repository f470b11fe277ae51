import { Link2 } from 'lucide-react';
import { memo, type ReactNode, useMemo } from 'react';
import { Link } from 'wouter';
import { parseArticleToRichText } from '../../adapters/web/rich-text.ts';
import type { RichTextElement } from '../../adapters/web/wire.ts';
import type { LessonExcerpt } from '../../src/features/course/api.ts';
import { getLessonPath } from '../api/course.ts';
import { RichText, RichTextOverride } from '../components/RichText.tsx';
import { CommandLink } from './CommandLink.tsx';
import { isCommandElement, markCommands } from './commands.ts';
import { Figure } from './Figure.tsx';
import { GlossaryTerm } from './GlossaryTerm.tsx';
import { createTermMarker, isTermElement } from './glossary.ts';
import { SelfCheck } from './SelfCheck.tsx';
import { scrollToSection } from './TableOfContents.tsx';

interface SectionsProps {
  readonly article: LessonExcerpt;
  /** It replaces the first section's heading. */
  readonly header?: ReactNode;
}

/** It is memoized, because its parent renders again whenever another section scrolls into view. */
export const Sections = memo(function Sections({ article, header }: SectionsProps) {
  const sections = useMemo(() => {
    const markTerms = createTermMarker(article.terms);
    return article.sections.map((section) => {
      const [beforeDiagram = [], afterDiagram = []] = [section.beforeDiagram, section.afterDiagram]
        .map(parseArticleToRichText)
        .map(markCommands)
        .map((nodes) => (section.isAppendix ? nodes : markTerms(nodes)));
      return { section, beforeDiagram, afterDiagram };
    });
  }, [article]);

  const renderElement = (element: RichTextElement): ReactNode => {
    if (isCommandElement(element)) return <CommandLink element={element} article={article} />;
    const [text] = element.has ?? [];
    return isTermElement(element) && typeof text === 'string' ? (
      <GlossaryTerm term={element.term}>{text}</GlossaryTerm>
    ) : undefined;
  };

  return (
    <RichTextOverride value={renderElement}>
      {sections.map(({ section, beforeDiagram, afterDiagram }, i) => (
        <section key={section.id} id={section.id} tabIndex={-1}>
          {i === 0 && header ? (
            header
          ) : (
            <h2>
              <Link href={getLessonPath({ lessonId: article.id, pageId: section.id })}>
                {section.title} <Link2 />
              </Link>
            </h2>
          )}
          <div className="prose">
            <RichText nodes={beforeDiagram} />
          </div>
          {section.figureId && <Figure lessonId={article.id} figureId={section.figureId} />}
          <div className="prose">
            <RichText nodes={afterDiagram} />
          </div>
          {section.selfCheck && (
            <SelfCheck
              {...section.selfCheck}
              name={`${article.id}/${section.id}`}
              onReread={() => scrollToSection(section.id)}
            />
          )}
        </section>
      ))}
    </RichTextOverride>
  );
});
