<?xml version="1.0" encoding="UTF-8"?>
<mime-info xmlns="http://www.freedesktop.org/standards/shared-mime-info">
  <mime-type type="application/x-swimscope-recording">
    <comment>Swimscope recording</comment>
    <comment xml:lang="zh_CN">Swimscope 录制文件</comment>
    <sub-class-of type="application/vnd.sqlite3"/>
    <icon name="swimscope"/>
    <glob pattern="*.swimscope"/>
  </mime-type>
</mime-info>
