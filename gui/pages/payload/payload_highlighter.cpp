#include "gui/pages/payload/payload_highlighter.h"

#include <QPlainTextEdit>
#include <QRegularExpression>
#include <QSyntaxHighlighter>
#include <utility>

#include "gui/widgets/style/theme.h"
#include "gui/widgets/widget_events.h"

namespace swimscope::gui {

namespace {

class PayloadHighlighter final : public QSyntaxHighlighter {
public:
    PayloadHighlighter(QTextDocument* text, std::function<bool()> showsDifferences)
        : QSyntaxHighlighter(text), m_showsDifferences(std::move(showsDifferences)) {}

private:
    void highlightBlock(const QString& line) override {
        static const QRegularExpression key(QStringLiteral("^ +\"[^\"]*\"(?=: )"));
        static const QRegularExpression decodedField(
            QStringLiteral("^(?: +(?:\"[^\"]*\": )?|(?=.*[{[]$))((?:\\w+\\((?:\\d+, ?)?)+)"));
        if (!m_showsDifferences()) {
            setFormat(0, static_cast<int>(key.match(line).capturedLength()), theme().link);
            const QRegularExpressionMatch call = decodedField.match(line);
            setFormat(static_cast<int>(call.capturedStart(1)),
                      static_cast<int>(call.capturedLength(1)), theme().series3);
        } else if (line.startsWith(u'+') || line.startsWith(u'-')) {
            setFormat(0, static_cast<int>(line.size()),
                      line[0] == u'+' ? theme().ok : theme().error);
        }
    }

    const std::function<bool()> m_showsDifferences;
};

}  // namespace

void highlightPayload(QPlainTextEdit& editor, std::function<bool()> showsDifferences) {
    auto* highlighter = new PayloadHighlighter(editor.document(), std::move(showsDifferences));
    onWidgetEvents(editor, {QEvent::PaletteChange}, [highlighter] { highlighter->rehighlight(); });
}

}  // namespace swimscope::gui
