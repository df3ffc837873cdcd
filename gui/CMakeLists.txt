set(CMAKE_AUTOMOC ON)
set(CMAKE_AUTORCC ON)
# moc only reads headers, so it need not wait for the linked libraries.
set(CMAKE_AUTOGEN_ORIGIN_DEPENDS OFF)

# The GUI spends its time in Qt's libraries, so inlining would only slow the build.
if(SWIMSCOPE_QUICK)
  add_compile_options(-Og)
endif()

# QT_NO_KEYWORDS keeps `emit` from breaking the standard library.
add_library(swimscope_qt INTERFACE)
target_compile_definitions(swimscope_qt INTERFACE QT_NO_KEYWORDS)
target_link_libraries(swimscope_qt INTERFACE Qt6::Widgets)

# All of <QtWidgets> would add more template instantiations to each unit than it saves in parsing.
set(qt_headers <QAbstractTableModel> <QAction> <QApplication> <QBoxLayout> <QCheckBox> <QComboBox>
  <QDateTime> <QDialog> <QDir> <QHeaderView> <QJsonObject> <QKeyEvent> <QLabel> <QLineEdit> <QMenu>
  <QPainter> <QPlainTextEdit> <QPointer> <QPushButton> <QRegularExpression> <QScrollBar> <QSet>
  <QSettings> <QStyledItemDelegate> <QTableView> <QTimer> <QToolButton>)
set(SWIMSCOPE_QT_HEADERS ${qt_headers} PARENT_SCOPE)
swimscope_add_pch(qt HEADERS ${qt_headers} LINKS swimscope_qt)

# Like swimscope_add_layer, for Qt.
function(swimscope_add_gui_layer name)
  swimscope_add_layer(${name} ${ARGN})
  target_link_libraries(swimscope_${name} PUBLIC swimscope_qt)
  swimscope_use_pch(qt swimscope_${name})
endfunction()

foreach(layer models bridge widgets pages lab app)
  if(EXISTS ${CMAKE_CURRENT_SOURCE_DIR}/${layer}/CMakeLists.txt)
    add_subdirectory(${layer})
  endif()
endforeach()
